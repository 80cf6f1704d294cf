/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.junit.RefusedConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenerProbeTest {
    private final ListenerProbe probe = new ListenerProbe(Duration.ofSeconds(10));

    @Test
    void oneAddressThatAcceptsAConnectionIsEnough() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            String open = "localhost:" + listener.getLocalPort();
            assertThat(probe.refusal(open)).isNull();
            assertThat(probe.refusal("localhost:1,localhost:2,localhost:3,localhost:4," + open))
                    .isNull();
            assertThat(probe.refusal("localhost:1, localhost:2"))
                    .isEqualTo("localhost:1: %1$s; localhost:2: %1$s".formatted(RefusedConnection.uncapitalized()));
        }
    }

    @Test
    @Timeout(60)
    void aHostThatIsDownDoesNotTakeTheTimeoutForAResponse() throws Exception {
        ListenerProbe patient = new ListenerProbe(Duration.ofHours(1));
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "localhost:" + listener.getLocalPort();

            // Once the backlog is full, further attempts to connect get no answer.
            assertThat(Stream.generate(() -> patient.refusal(address)).limit(10).anyMatch(Objects::nonNull))
                    .isTrue();
        }
    }

    @Test
    void aHostThatCannotBeResolvedIsLeftToKafkasClient() {
        assertThat(probe.refusal("no-such-host.invalid:9092")).isNull();
        assertThat(probe.refusal("no-such-host.invalid:9092,localhost:1")).contains(RefusedConnection.uncapitalized());
        assertThat(probe.identifyListeners("no-such-host.invalid:9092", false))
                .singleElement()
                .extracting(ListenerProbe.Found::listener)
                .isEqualTo(ListenerProbe.Listener.UNKNOWN_HOST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:1", "PLAINTEXT://localhost:1", "[::1]:1", " localhost:1 , localhost:2", ":1"})
    void acceptsEachAddressThatKafkaAccepts(String addresses) {
        assertThat(ListenerProbe.addressWithoutPort(addresses)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "localhost,localhost",
        "'a:1,b',b",
        "localhost:70000,localhost:70000",
        "localhost:99999999999,localhost:99999999999",
        "localhost:0,localhost:0",
        "localhost:abc,localhost:abc",
        "',',','",
        "'',''"
    })
    void findsAnAddressWithoutAPort(String addresses, String withoutPort) {
        assertThat(ListenerProbe.addressWithoutPort(addresses)).isEqualTo(withoutPort);
    }
}
