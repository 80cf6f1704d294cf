/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.apache.kafka.common.requests.RequestContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces Kafka's {@code RequestContext} with one whose fields are private, as a later release may have it. */
@Tag("extended")
class ChangedRequestContextTest {
    private static final String SOURCE = """
            package org.apache.kafka.common.requests;

            import java.util.Optional;
            import org.apache.kafka.common.network.ClientInformation;
            import org.apache.kafka.common.security.auth.*;

            public class RequestContext implements org.apache.kafka.server.authorizer.AuthorizableRequestContext {
                private final ClientInformation clientInformation = new ClientInformation("kgo", "1.2");
                private final Optional<Integer> clientPort = Optional.of(5000);

                %1$s ClientInformation clientInformation() { return clientInformation; }
                %1$s Optional<Integer> clientPort() { return clientPort; }
                public String clientId() { return "app"; }
                public String listenerName() { return null; }
                public SecurityProtocol securityProtocol() { return null; }
                public KafkaPrincipal principal() { return null; }
                public java.net.InetAddress clientAddress() { return null; }
                public int requestType() { return 0; }
                public int requestVersion() { return 0; }
                public int correlationId() { return 0; }
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void gettersAreUsed() throws Exception {
        assertThat(readWithGetters("public")).contains("app kgo 1.2 5000", "warnings: 0");
    }

    @Test
    void withoutGettersTheLossOfTheLabelsIsLoggedOnce() throws Exception {
        assertThat(readWithGetters("private")).contains("app null null null", "warnings: 1");
    }

    private String readWithGetters(String visibility) throws Exception {
        Path source = Files.writeString(directory.resolve("RequestContext.java"), SOURCE.formatted(visibility));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", directory.toString(), source.toString()))
                .isZero();
        List<Path> classPath = new ArrayList<>(List.of(directory));
        classPath.addAll(JavaProcess.classPathWithout());
        return JavaProcess.run(directory, classPath, TwoPushes.class);
    }

    static final class TwoPushes {
        public static void main(String[] arguments) throws Exception {
            try (CapturedLog log = new CapturedLog()) {
                RequestContext context = RequestContext.class.getConstructor().newInstance();
                RequestClient.of(context);
                Client client = RequestClient.of(context);
                System.out.println(String.join(
                        " ", client.clientId(), client.softwareName(), client.softwareVersion(), client.sourcePort()));
                System.out.println(
                        "warnings: " + log.lines("client_software_name").size());
            }
        }
    }
}
