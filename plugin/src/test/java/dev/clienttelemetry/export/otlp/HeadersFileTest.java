/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.junit.ConfigMapMount;
import dev.clienttelemetry.testing.receiver.Answer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeadersFileTest extends OtlpTransportFixture {
    private final CapturedLog log = new CapturedLog();
    private Path file;

    @BeforeEach
    void chooseFile(@TempDir Path directory) {
        file = directory.resolve("headers");
    }

    @AfterEach
    void noSecretIsLogged() {
        log.close();
        assertThat(log.lines("s3cret")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void eachRequestHasTheCurrentHeadersOfASecretVolume(OtlpProtocol protocol) throws IOException {
        ConfigMapMount secret = new ConfigMapMount(file.getParent());
        secret.publish(Map.of("headers", "authorization=Bearer%20s3cret+1==,extra=1\n"));
        try (OtlpExporter exporter = open(protocol)) {
            assertThat(sentHeaders(exporter))
                    .containsEntry("authorization", "Bearer s3cret+1==")
                    .containsEntry("tenant", "a")
                    .containsEntry("extra", "1");

            secret.publish(Map.of("headers", "\uFEFFTENANT=b\r\n"));

            assertThat(sentHeaders(exporter))
                    .containsEntry("authorization", "configured")
                    .containsEntry("tenant", "b")
                    .doesNotContainKey("extra");
        }
    }

    @Test
    void aChangeWithTheSameSizeAndModificationTimeIsNoticed() throws IOException {
        write("authorization=s3cret1");
        FileTime modified = Files.getLastModifiedTime(file);
        try (OtlpExporter exporter = open(OtlpProtocol.HTTP_PROTOBUF)) {
            write("authorization=s3cret2");
            Files.setLastModifiedTime(file, modified);

            assertThat(sentHeaders(exporter)).containsEntry("authorization", "s3cret2");
        }
    }

    static Stream<Arguments> unusableFiles() {
        return Stream.concat(
                Stream.of(
                        Arguments.of(null, "does not exist"),
                        Arguments.of("\n", "is empty"),
                        Arguments.of("a=" + "s3cret".repeat(20_000), "at most 65536 bytes")),
                Stream.of(
                                ",",
                                "s3cret",
                                "s3cret==",
                                "a: s3cret",
                                "a=s3cret\nb=c",
                                "a=s3cret%",
                                "a=s3cret%0A",
                                "a=s3cret,b=",
                                "a=Bearer%20",
                                "a=%20,b=s3cret",
                                "#a=s3cret")
                        .map(text -> Arguments.of(text, "is invalid")));
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("unusableFiles")
    void anUnusableFileIsLoggedOnceAndTheLastHeadersStayInUse(String content, String problem) throws IOException {
        write("authorization=s3cret1");
        try (OtlpExporter exporter = open(OtlpProtocol.HTTP_PROTOBUF)) {
            write(content);
            sentHeaders(exporter);
            assertThat(sentHeaders(exporter)).containsEntry("authorization", "s3cret1");

            write("authorization=s3cret2");
            assertThat(sentHeaders(exporter)).containsEntry("authorization", "s3cret2");
            assertThat(log.lines(HeadersFile.KEY)).singleElement().asString().contains("WARN", problem);
        }
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("unusableFiles")
    void nothingIsSentUntilTheFileHasBeenValid(String content, String problem) throws IOException {
        write(content);
        try (OtlpExporter exporter = open(OtlpProtocol.HTTP_PROTOBUF)) {
            assertThat(log.lines(HeadersFile.KEY)).singleElement().asString().contains("WARN", problem);
            assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.RETRY);
            assertThat(received).isEmpty();

            write("authorization=s3cret");
            assertThat(sentHeaders(exporter)).containsEntry("authorization", "s3cret");
            assertThat(log.lines(HeadersFile.KEY)).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"te=x", "te=x,a=b"})
    void aHeaderOfTheProtocolIsReportedOnce(String content) throws IOException {
        write(content);
        try (OtlpExporter exporter = open(OtlpProtocol.HTTP_PROTOBUF)) {
            send(exporter, payload());

            assertThat(log.lines("the protocol sets it")).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 500})
    void aTokenThatTheBackendQuotesIsHiddenEvenIfTheResponseIsTruncated(int repetitions) throws IOException {
        write("authorization=Bearer%20" + "s3cret+/".repeat(repetitions));
        receiver.answerWith(request ->
                new Answer.Http(401, Map.of(), "invalid: " + request.headers().get("authorization")));
        try (OtlpExporter exporter = open(OtlpProtocol.HTTP_PROTOBUF)) {
            assertThat(send(exporter, payload()).detail())
                    .contains("invalid: Bearer (hidden)")
                    .doesNotContain("s3cret");
        }
    }

    private void write(String content) throws IOException {
        if (content == null) {
            Files.deleteIfExists(file);
        } else {
            Files.writeString(file, content);
        }
    }

    private OtlpExporter open(OtlpProtocol protocol) {
        URI endpoint = protocol == OtlpProtocol.GRPC ? receiver.grpcEndpoint() : receiver.httpEndpoint();
        Map<String, String> server = Map.of(
                "otel.exporter.otlp.protocol",
                protocol.configured(),
                "otel.exporter.otlp.endpoint",
                endpoint.toString(),
                "otel.exporter.otlp.timeout",
                "60s",
                "otel.exporter.otlp.metrics.headers",
                "Authorization=configured,tenant=a");
        return OtlpExporter.open(OtelProperties.of(server, Map.of(), Map.of()), file);
    }

    private Map<String, String> sentHeaders(OtlpExporter exporter) {
        assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.ACCEPTED);
        return received.get(received.size() - 1).headers();
    }
}
