/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecommendedSubscriptionsTest {
    @Test
    void theReviewHasNoWarningForTenThousandClients() throws Exception {
        assertThat(SubscriptionReview.of(recommended(), 10_000)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "librdkafka, 2.10.1",
        "librdkafka, 2.20.0",
        "librdkafka, 3.0.0",
        "confluent-kafka-go, 2.11.0",
        "confluent-kafka-dotnet, 2.14.1",
        "confluent-kafka-python, 2.14.0-rdkafka-2.14.1",
        "confluent-kafka-javascript, 1.11.1-librdkafka-2.14.1",
        "karafka, v2.5.1-rdkafka-ruby-v0.22.0-librdkafka-v2.11.1",
        "kgo, v1.21.3"
    })
    void safeVersionsAreAskedForAllMetricsWithOnePrefix(String software, String version) throws Exception {
        assertThat(requested(software, version)).containsExactly("org.apache.kafka.");
    }

    @ParameterizedTest
    @CsvSource({
        "librdkafka, 2.5.0",
        "librdkafka, 2.10.0",
        "confluent-kafka-dotnet, 2.5.2",
        "confluent-kafka-python, 2.11.0-rdkafka-2.10.0",
        "confluent-kafka-javascript, 1.0.0-librdkafka-2.6.1",
        "embeds-any-librdkafka, 3.1.0"
    })
    void harmfulAndUnknownVersionsAreAskedForNothing(String software, String version) throws Exception {
        assertThat(requested(software, version)).isEmpty();
    }

    private static List<String> requested(String software, String version) throws Exception {
        Client client = new Client("id", software, version, "127.0.0.1", "1", "User:a", "PLAINTEXT", "PLAINTEXT");
        return recommended().compile(Uuid.randomUuid(), client).metrics();
    }

    private static SubscriptionSet recommended() throws Exception {
        return SubscriptionFiles.read(Path.of("../examples/client-metrics.yaml"), unterminated -> {});
    }
}
