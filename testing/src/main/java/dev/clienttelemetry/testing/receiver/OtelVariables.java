/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.receiver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Values of {@code OTEL_*} variables, and the request that they must cause. Operators give the plugin and the console
 * the same values, so both are tested against {@link #all()}.
 *
 * @param expectation asserts what the receiver gets
 * @param assignments the variables, in which {@code {http}} and {@code {grpc}} stand for the receiver's addresses. They
 *     override those for OTLP over HTTP
 */
public record OtelVariables(Consumer<ReceivedRequest> expectation, List<String> assignments) {
    private static final String OTLP = "OTEL_EXPORTER_OTLP_";
    private static final String METRICS = OTLP + "METRICS_";

    /** Returns the table of cases. */
    public static List<OtelVariables> all() {
        Consumer<ReceivedRequest> http = over(Transport.HTTP_PROTOBUF);
        Consumer<ReceivedRequest> grpc = over(Transport.GRPC);
        Consumer<ReceivedRequest> gzip = header("content-encoding", "gzip");
        Consumer<ReceivedRequest> token = header("authorization", "Bearer ab+cd==");
        Consumer<ReceivedRequest> anonymous = header("authorization", null);
        return List.of(
                // A plus sign is not a space.
                row(token, OTLP + "HEADERS=Authorization=Bearer%20ab+cd=="),
                row(token, METRICS + "HEADERS=Authorization=Bearer ab+cd==", OTLP + "HEADERS=Authorization=other"),
                row(token, OTLP + "HEADERS=Authorization=Bearer%20ab%2Bcd%3D%3D"),
                row(resource("team", "a+b c"), "OTEL_RESOURCE_ATTRIBUTES=team=a+b%20c"),

                // An empty value is unset.
                row(grpc, OTLP + "PROTOCOL=", OTLP + "ENDPOINT=http://{grpc}"),
                row(http, METRICS + "PROTOCOL=", METRICS + "ENDPOINT="),
                row(header("content-encoding", null), OTLP + "COMPRESSION="),
                row(gzip, METRICS + "COMPRESSION=", OTLP + "COMPRESSION=gzip"),
                row(token, METRICS + "HEADERS=", OTLP + "HEADERS=Authorization=Bearer%20ab+cd=="),
                row(http, OTLP + "CERTIFICATE=", OTLP + "CLIENT_KEY=", OTLP + "CLIENT_CERTIFICATE="),
                row(http, METRICS + "CERTIFICATE=", METRICS + "CLIENT_KEY=", METRICS + "CLIENT_CERTIFICATE="),
                row(http, METRICS + "TEMPORALITY_PREFERENCE="),
                row(http, METRICS + "TIMEOUT= ", "OTEL_METRIC_EXPORT_INTERVAL= "),
                row(OtelVariables::hasServiceName, "OTEL_SERVICE_NAME=", "OTEL_RESOURCE_ATTRIBUTES="),
                row(
                        resource("service.name", "mine"),
                        "OTEL_SERVICE_NAME=",
                        "OTEL_RESOURCE_ATTRIBUTES=service.name=mine"),

                // Neither the case of a keyword nor white space around a value matters.
                row(gzip, OTLP + "PROTOCOL=HTTP/PROTOBUF", OTLP + "COMPRESSION=GZIP"),
                row(grpc, METRICS + "PROTOCOL=GRPC", METRICS + "COMPRESSION=None", METRICS + "ENDPOINT=http://{grpc}"),
                row(http, METRICS + "TEMPORALITY_PREFERENCE=Cumulative"),
                row(
                        gzip,
                        OTLP + "PROTOCOL= http/protobuf",
                        OTLP + "COMPRESSION=gzip\n",
                        OTLP + "ENDPOINT=http://{http}\n"),

                // The user and password of the endpoint in force are sent, unless a header has other credentials.
                row(
                        basic("me:~~~").andThen(header("tenant", "a")),
                        OTLP + "ENDPOINT=http://me:~~~@{http}",
                        OTLP + "HEADERS=tenant=a"),
                row(basic("me:a+b/c@d"), METRICS + "ENDPOINT=http://me:a+b%2Fc@d@{http}/v1/metrics"),
                row(basic("me:secret"), OTLP + "PROTOCOL=grpc", OTLP + "ENDPOINT=http://me:secret@{grpc}"),
                row(basic("token:"), OTLP + "ENDPOINT=http://token@{http}"),
                row(token, OTLP + "ENDPOINT=http://me:secret@{http}", OTLP + "HEADERS=Authorization=Bearer%20ab+cd=="),
                row(anonymous, OTLP + "ENDPOINT=http://:@{http}"),
                row(
                        anonymous,
                        OTLP + "ENDPOINT=http://me:secret@localhost:1",
                        METRICS + "ENDPOINT=http://{http}/v1/metrics"));
    }

    /** Returns the environment of a program that exports to a receiver. */
    public Map<String, String> environment(OtlpReceiver receiver) {
        Map<String, String> environment = new HashMap<>(Map.of(
                OTLP + "PROTOCOL", "http/protobuf",
                OTLP + "ENDPOINT", receiver.httpEndpoint().toString(),
                // The first request of a JVM can be slow.
                OTLP + "TIMEOUT", "60s"));
        for (String assignment : assignments) {
            String[] parts = assignment
                    .replace("{http}", receiver.httpEndpoint().getAuthority())
                    .replace("{grpc}", receiver.grpcEndpoint().getAuthority())
                    .split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        return environment;
    }

    @Override
    public String toString() {
        return assignments.toString();
    }

    private static OtelVariables row(Consumer<ReceivedRequest> expectation, String... assignments) {
        return new OtelVariables(expectation, List.of(assignments));
    }

    private static Consumer<ReceivedRequest> over(Transport transport) {
        return request -> assertThat(request.transport()).isEqualTo(transport);
    }

    private static Consumer<ReceivedRequest> header(String name, String value) {
        return request -> assertThat(request.headers().get(name)).as(name).isEqualTo(value);
    }

    private static Consumer<ReceivedRequest> basic(String pair) {
        return header("authorization", "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
    }

    private static Consumer<ReceivedRequest> resource(String key, String value) {
        return request -> assertThat(request.points().get(0).resource()).containsEntry(key, value);
    }

    private static void hasServiceName(ReceivedRequest request) {
        assertThat(request.points().get(0).resource().get("service.name"))
                .isNotBlank()
                .doesNotStartWith("unknown");
    }
}
