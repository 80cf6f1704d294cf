/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import dev.clienttelemetry.testing.broker.KafkaVersion;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Holds the options that both quickstarts have. */
final class RunOptions {
    private static final String GRPC = "grpc";
    private static final String HTTP = "http/protobuf";

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = DurationText.class,
            description = "Stop after this time, for example 20s, but not before all clients have pushed.")
    @Nullable
    Duration duration;

    @Option(names = "--keep", description = "Run until Ctrl-C. The default on a terminal.")
    boolean keep;

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            converter = EndpointText.class,
            description = {
                "Send to your own collector, for example http://localhost:4317, instead of the built-in receiver.",
                "Over HTTP, /v1/metrics is appended. For Prometheus, use:",
                "--protocol http/protobuf --endpoint http://localhost:9090/api/v1/otlp"
            })
    @Nullable
    URI endpoint;

    @Option(names = "--protocol", paramLabel = "PROTOCOL", description = "grpc (the default) or http/protobuf.")
    String protocol = GRPC;

    @Option(names = "--help", usageHelp = true, description = "Show this text.")
    boolean help;

    void validate(CommandLine command) {
        if (keep && duration != null) {
            throw new ParameterException(command, "--keep and --duration cannot be combined");
        }
        if (!protocol.equals(GRPC) && !protocol.equals(HTTP)) {
            throw new ParameterException(command, "--protocol is '" + protocol + "'; must be grpc or http/protobuf");
        }
        if (endpoint != null && protocol.equals(GRPC) && EndpointText.hasPath(endpoint)) {
            throw new ParameterException(
                    command,
                    "--endpoint has a path, which gRPC does not support; remove it, or add --protocol " + HTTP);
        }
    }

    /** Returns the user's endpoint, or else the built-in receiver's. */
    URI endpointOr(OtlpReceiver receiver) {
        if (endpoint != null) {
            return endpoint;
        }
        return protocol.equals(GRPC) ? receiver.grpcEndpoint() : receiver.httpEndpoint();
    }

    static KafkaVersion kafkaVersion(CommandLine command, String text) {
        try {
            return KafkaVersion.of(text);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command, "--kafka-version: " + e.getMessage());
        }
    }
}
