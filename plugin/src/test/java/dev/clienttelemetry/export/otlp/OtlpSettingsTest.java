/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import okhttp3.Credentials;
import okhttp3.HttpUrl;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each invalid setting fails the startup with a helpful message that contains no secret. */
class OtlpSettingsTest {
    @TempDir
    private static Path directory;

    private static Certificates authority;
    private static Certificates.Identity client;
    private static Certificates.Identity other;

    @BeforeAll
    static void makeCertificates() throws IOException {
        authority = new Certificates(directory);
        client = authority.issue("client");
        other = authority.issue("other");
    }

    private static OtelProperties properties(Map<String, String> server) {
        return OtelProperties.of(server, Map.of(), Map.of());
    }

    private static String messageFor(Map<String, String> server) {
        try {
            OtlpExporter.open(properties(server)).close();
        } catch (ConfigException e) {
            assertThat(e.getCause()).as("a cause would be logged, unmasked").isNull();
            return e.getMessage();
        }
        throw new AssertionError("taken: " + server);
    }

    private static OtlpSettings check(Map<String, String> server) {
        return OtlpSettings.parse(properties(server));
    }

    @ParameterizedTest
    @CsvSource({
        "grpc, http://collector:4317, collector, 4317",
        "http/protobuf, https://user:secret@collector.example/otlp, collector.example, 443",
        "http/protobuf, http://[::1]:4318, ::1, 4318"
    })
    void theServerAddressComesFromTheEndpoint(String protocol, String endpoint, String host, int port) {
        try (OtlpExporter connection = OtlpExporter.open(
                properties(Map.of("otel.exporter.otlp.protocol", protocol, "otel.exporter.otlp.endpoint", endpoint)))) {
            assertThat(connection.descriptor().address()).isEqualTo(InetSocketAddress.createUnresolved(host, port));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "otel.exporter.otlp.endpoint | collector:4317 | must be a URL such as http://collector:4317",
                "otel.exporter.otlp.endpoint | ftp://collector | must be a URL such as http://collector:4317",
                "otel.exporter.otlp.endpoint | http:// | must be a URL such as http://collector:4317",
                "otel.exporter.otlp.endpoint | http://collector:port | must be a URL such as http://collector:4317",
                "otel.exporter.otlp.endpoint | http://collector:99999 | must be a URL such as http://collector:4317",
                "otel.exporter.otlp.endpoint | http://coll ector:4317 | must be a URL such as http://collector:4317",
                "otel.exporter.otlp.endpoint | http://collector:4317/{x} | must be a URL such as http://collector:4317",
                "otel.exporter.otlp.endpoint | http://collector:4317/v1/metrics | A path or a query needs",
                "otel.exporter.otlp.metrics.endpoint | collector | must be a URL such as http://collector:4317",
                "otel.exporter.otlp.protocol | http | must be grpc or http/protobuf",
                "otel.exporter.otlp.protocol | http/json | must be grpc or",
                "otel.exporter.otlp.metrics.protocol | kafka | must be grpc or http/protobuf",
                "otel.exporter.otlp.timeout | soon | must be a duration",
                "otel.exporter.otlp.timeout | 0 | must be a duration from 1ms to 1h",
                "otel.exporter.otlp.timeout | -5 | must be a duration from 1ms to 1h",
                "otel.exporter.otlp.timeout | 2h | must be a duration from 1ms to 1h",
                "otel.exporter.otlp.timeout | 99999999999999999999 | must be a duration",
                "otel.exporter.otlp.compression | zstd | must be gzip or none",
                "otel.exporter.otlp.certificate | /does/not/exist.pem | a readable file",
                "otel.exporter.otlp.client.key | /does/not/exist.pem | client.certificate must contain",
                "otel.exporter.otlp.client.certificate | /a.pem | needs otel.exporter.otlp.client.key",
                "otel.exporter.otlp.metrics.temporality.preference | up | must be cumulative, delta or lowmemory",
                "otel.metric.export.interval | never | must be a duration",
                "otel.metric.export.interval | 0 | must be a duration from 1ms to 24h"
            })
    void anInvalidValueIsRejectedWithItsKeyAndTheValidValues(String key, String value, String remedy) {
        assertThat(messageFor(Map.of(key, value))).contains(key, remedy);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3cr3t",
                "s3cr3t==",
                "a=b, s3cr3t====",
                "a=b,s3cr3t",
                "a=b,=s3cr3t",
                "a b=s3cr3t",
                "a:s3cr3t=b",
                "a=s3cr3t%zz",
                "a=s3cr3t%0Ax: y",
                "a=s3cr3t€"
            })
    void headersAreCheckedWithoutShowingThem(String value) {
        assertThat(messageFor(Map.of("otel.exporter.otlp.headers", value)))
                .contains("otel.exporter.otlp.headers", "name=value pairs")
                .doesNotContain("s3cr3t");
    }

    @Test
    void aPlusInTheEndpointIsNotDecoded() {
        Map<String, String> server = Map.of(
                "otel.exporter.otlp.protocol", "http/protobuf",
                "otel.exporter.otlp.metrics.endpoint", "http://a+b:c+%20d@collector/e+f?g=h+i");

        OtlpSettings settings = OtlpSettings.parse(OtelProperties.of(server, Map.of(), Map.of()));

        assertThat(settings.url()).hasToString("http://collector/e+f?g=h+i");
        assertThat(settings.headers().get("authorization")).isEqualTo(Credentials.basic("a+b", "c+ d"));
    }

    @Test
    void resourceAttributesAreCheckedToo() {
        assertThat(messageFor(Map.of("otel.resource.attributes", "a=b,c")))
                .contains("otel.resource.attributes", "key=value pairs");
    }

    @ParameterizedTest
    @CsvSource({
        "http://alice:s3cr3t@collector:4317/path",
        "http://alice:s3cr3t@collector:99999",
        "http://alice:s3/cr3t@collector",
        "https://alice:s3cr3t@collector:4317?s3cr3t",
        "ftp://alice:s3cr3t@collector",
        "alice:s3cr3t@collector:4317"
    })
    void credentialsInAnInvalidEndpointAreNotShown(String endpoint) {
        assertThat(messageFor(Map.of("otel.exporter.otlp.endpoint", endpoint.replace("?s3cr3t", "?q"))))
                .contains("otel.exporter.otlp.endpoint", "collector")
                .doesNotContain("s3cr3t", "cr3t", "alice");
    }

    @ParameterizedTest
    @CsvSource({
        "http://collector:4317?token=s3cr3t",
        "http://collector:4317/a?token=s3cr3t#x",
        "http://collector:4317#s3cr3t",
        "http://alice:s3cr3t@collector?token=s3cr3t@s3cr3t",
        "http://collector/a?token=s3cr3t@s3cr3t",
        "http://alice:s3?cr3t@collector",
        "http://alice:s3#cr3t@collector",
        "collector:4317?token=s3cr3t"
    })
    void aQueryIsRejectedAndNotShown(String endpoint) {
        for (String protocol : List.of("grpc", "http/protobuf")) {
            assertThat(messageFor(
                            Map.of("otel.exporter.otlp.endpoint", endpoint, "otel.exporter.otlp.protocol", protocol)))
                    .contains("otel.exporter.otlp.endpoint")
                    .doesNotContain("s3cr3t", "alice", "s3", "cr3t");
        }
    }

    @Test
    void aQueryOfTheMetricsEndpointIsSentAndNotShown() {
        String key = "otel.exporter.otlp.metrics.endpoint";
        String endpoint = "http://alice:pass@c:1/api/otlp?extra_label=env%3Ds3cr3t&x";
        try (OtlpExporter connection =
                OtlpExporter.open(properties(Map.of("otel.exporter.otlp.protocol", "http/protobuf", key, endpoint)))) {
            assertThat(connection.transport().settings().url().toString())
                    .isEqualTo("http://c:1/api/otlp?extra_label=env%3Ds3cr3t&x");
            assertThat(connection.descriptor().backend()).startsWith("http://c:1/api/otlp?(not shown), ");
        }
        assertThat(messageFor(Map.of(key, "http://c:1?s3cr3t"))).contains(key).doesNotContain("s3cr3t");
        assertThat(messageFor(Map.of("otel.exporter.otlp.protocol", "http/protobuf", key, "http://c:1?a#s3cr3t")))
                .contains(key)
                .doesNotContain("s3cr3t");
    }

    @Test
    void theDescriptionHasNoSecrets() {
        String description = check(Map.of(
                        "otel.exporter.otlp.endpoint", "http://alice:s3cr3t@collector:4318",
                        "otel.exporter.otlp.protocol", "http/protobuf",
                        "otel.exporter.otlp.compression", "gzip",
                        "otel.exporter.otlp.headers", "x-tenant=s3cr3t,x-token=s3cr3t"))
                .toString();

        assertThat(description)
                .isEqualTo(
                        "http://collector:4318/v1/metrics, protocol http/protobuf, compression gzip, headers authorization, x-tenant, x-token"
                                + " (values not shown)");
    }

    @Test
    void theDefaultsMatchOpenTelemetry() {
        assertThat(check(Map.of()).toString()).isEqualTo("http://localhost:4317, protocol grpc, compression none");
        try (OtlpExporter grpc = OtlpExporter.open(properties(Map.of()));
                OtlpExporter http =
                        OtlpExporter.open(properties(Map.of("otel.exporter.otlp.protocol", "http/protobuf")))) {
            assertThat(grpc.transport().settings().url().toString()).isEqualTo("http://localhost:4317/");
            assertThat(http.transport().settings().url().toString()).isEqualTo("http://localhost:4318/v1/metrics");
            assertThat(grpc.transport().settings().timeout()).hasSeconds(10);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "otel.exporter.otlp.endpoint, http://c:1, http://c:1/v1/metrics",
        "otel.exporter.otlp.endpoint, http://c:1/, http://c:1/v1/metrics",
        "otel.exporter.otlp.endpoint, http://c:1/opentelemetry, http://c:1/opentelemetry/v1/metrics",
        "otel.exporter.otlp.endpoint, http://otel_collector:1, http://otel_collector:1/v1/metrics",
        "otel.exporter.otlp.endpoint, 'http://[::1]:1', 'http://[::1]:1/v1/metrics'",
        "otel.exporter.otlp.metrics.endpoint, http://c:1, http://c:1",
        "otel.exporter.otlp.metrics.endpoint, http://c:1/api/otlp, http://c:1/api/otlp",
        "otel.exporter.otlp.metrics.endpoint, http://c:1/api/otlp/, http://c:1/api/otlp/",
        "otel.exporter.otlp.endpoint, http://c:1/v1/metrics, http://c:1/v1/metrics/v1/metrics",
        "otel.exporter.otlp.endpoint, http://c:1/a/../b%20c;d/é, http://c:1/b%20c;d/%C3%A9/v1/metrics",
        "otel.exporter.otlp.endpoint, https://C.example:443, https://c.example/v1/metrics"
    })
    void httpPathsFollowOpenTelemetryAndAreShown(String key, String endpoint, String url) {
        OtelProperties properties = properties(Map.of("otel.exporter.otlp.protocol", "http/protobuf", key, endpoint));
        try (OtlpExporter connection = OtlpExporter.open(properties);
                CapturedLog log = new CapturedLog()) {
            assertThat(connection.transport().settings().url()).isEqualTo(HttpUrl.get(url));
            assertThat(connection.descriptor().backend()).startsWith(url + ", ");

            connection
                    .reachability()
                    .answered(ExportResult.of(ExportResult.Outcome.ENDPOINT_REJECTS, "404", "HTTP 404"), 0, false);

            assertThat(log.lines()).singleElement().asString().contains("OTLP endpoint " + url + ": HTTP 404");
        }
    }

    @Test
    void userAndPasswordAreNotInTheUrlThatIsShown() {
        assertThat(check(Map.of(
                                "otel.exporter.otlp.endpoint", "http://alice:s3cr3t@collector:4318/a",
                                "otel.exporter.otlp.protocol", "http/protobuf"))
                        .url()
                        .toString())
                .isEqualTo("http://collector:4318/a/v1/metrics");
    }

    @ParameterizedTest
    @CsvSource({
        "otel.exporter.otlp.endpoint, http://c:1/v1/metrics, http://c:1/v1/metrics/v1/metrics",
        "otel.exporter.otlp.endpoint, http://c:1/v1/metrics/, http://c:1/v1/metrics/v1/metrics",
        "otel.exporter.otlp.endpoint, http://c:1/api/v1/metrics, http://c:1/api/v1/metrics/v1/metrics",
        "otel.exporter.otlp.metrics.endpoint, http://c:1, http://c:1",
        "otel.exporter.otlp.metrics.endpoint, http://c:1/, http://c:1"
    })
    void warnsOfAMissingOrDoubledPath(String key, String endpoint, String url) {
        assertThat(warnings("http/protobuf", key, endpoint))
                .singleElement()
                .asString()
                .contains(key + " ", "requests are posted to " + url + ".");
    }

    @Test
    void otherPathsCauseNoWarning() {
        String general = "otel.exporter.otlp.endpoint";
        String metrics = "otel.exporter.otlp.metrics.endpoint";
        assertThat(warnings("http/protobuf", general, "http://c:1")).isEmpty();
        assertThat(warnings("http/protobuf", general, "http://c:1/v1")).isEmpty();
        assertThat(warnings("http/protobuf", metrics, "http://c:1/v1/metrics")).isEmpty();
        assertThat(warnings("grpc", general, "http://c:1")).isEmpty();
        assertThat(warnings("grpc", metrics, "http://c:1/")).isEmpty();
    }

    private static List<String> warnings(String protocol, String key, String endpoint) {
        try (CapturedLog log = new CapturedLog()) {
            OtlpExporter.open(properties(Map.of("otel.exporter.otlp.protocol", protocol, key, endpoint)))
                    .close();
            return log.lines().stream()
                    .filter(line -> line.startsWith("WARN otel."))
                    .toList();
        }
    }

    @Test
    void invalidKeysAndCertificatesAreRejected() throws IOException {
        Path nonsense = Files.writeString(directory.resolve("nonsense.pem"), "nonsense");
        Path empty = Files.writeString(directory.resolve("empty.pem"), "");
        Path oldKey = Files.writeString(directory.resolve("old.pem"), "-----BEGIN RSA PRIVATE KEY-----\n");
        Path brokenKey = Files.writeString(
                directory.resolve("broken.pem"), "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n");
        String key = "otel.exporter.otlp.client.key";
        String certificate = "otel.exporter.otlp.client.certificate";

        assertThat(messageFor(Map.of("otel.exporter.otlp.certificate", nonsense.toString())))
                .contains("otel.exporter.otlp.certificate", "X.509 certificates in PEM");
        assertThat(messageFor(Map.of("otel.exporter.otlp.certificate", empty.toString())))
                .contains("X.509 certificates in PEM");
        assertThat(messageFor(Map.of("otel.exporter.otlp.certificate", directory.toString())))
                .contains("a readable file");
        assertThat(messageFor(Map.of(key, client.key().toString(), certificate, nonsense.toString())))
                .contains(certificate, "X.509 certificates in PEM");
        assertThat(messageFor(Map.of(
                        key,
                        oldKey.toString(),
                        certificate,
                        client.certificate().toString())))
                .contains(key, "openssl pkcs8 -topk8 -nocrypt");
        assertThat(messageFor(Map.of(
                        key,
                        brokenKey.toString(),
                        certificate,
                        client.certificate().toString())))
                .contains(key);
        assertThat(messageFor(Map.of(
                        key,
                        other.key().toString(),
                        certificate,
                        client.certificate().toString())))
                .contains(key, "certificate first");
        assertThat(check(Map.of(
                                key, client.key().toString(),
                                certificate, client.certificate().toString()))
                        .toString())
                .contains("with a client certificate");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "LC | K | ",
                "L | K | ",
                "bL | K | ",
                "L | nKn | ",
                "CL | K | client.key",
                "LOC | K | client.key",
                "L | eK | client.key",
                "L | bK | client.key",
                "L | KL | client.key",
                "L | KK | client.key",
                "L | Kb | client.key"
            })
    void chainsAndKeysThatTheJdkWouldNotReadAreNamed(String chain, String key, String remedy) throws IOException {
        Map<Character, String> parts = Map.of(
                'L', first(client.certificate()),
                'O', first(other.certificate()),
                'C', Files.readString(authority.authorityPem()),
                'K', Files.readString(client.key()),
                'b', "Bag Attributes\n    friendlyName: client\n",
                'n', "\n\n\0",
                'e', "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n");
        Path chainFile = written("chain.pem", chain, parts);
        Path keyFile = written("key.pem", key, parts);
        Map<String, String> settings = Map.of(
                "otel.exporter.otlp.endpoint",
                "https://collector:4317",
                "otel.exporter.otlp.client.certificate",
                chainFile.toString(),
                "otel.exporter.otlp.client.key",
                keyFile.toString());

        if (remedy == null) {
            OtlpExporter.open(properties(settings)).close();
        } else {
            assertThat(messageFor(settings)).contains("configuration otel.exporter.otlp." + remedy);
        }
    }

    private static String first(Path certificates) throws IOException {
        String pem = Files.readString(certificates);
        String end = "-----END CERTIFICATE-----\n";
        return pem.substring(0, pem.indexOf(end) + end.length());
    }

    private static Path written(String name, String letters, Map<Character, String> parts) throws IOException {
        StringBuilder content = new StringBuilder();
        letters.chars().forEach(letter -> content.append(parts.get((char) letter)));
        return Files.writeString(directory.resolve(name), content);
    }

    /** Kafka's own ssl.keystore.key takes the key itself, so an operator may paste a key here too. */
    @Test
    void aKeyInPlaceOfItsFileIsNotShown() throws IOException {
        String key = Files.readString(client.key());
        String certificate = "otel.exporter.otlp.client.certificate";
        for (Map<String, String> settings : List.of(
                Map.of("otel.exporter.otlp.client.key", key),
                Map.of(
                        "otel.exporter.otlp.client.key",
                        key,
                        certificate,
                        client.certificate().toString()),
                Map.of("otel.exporter.otlp.client.key", client.key().toString(), certificate, key),
                Map.of("otel.exporter.otlp.certificate", key))) {
            assertThat(messageFor(settings))
                    .contains("must be the path of")
                    .doesNotContain(key.lines().skip(1).findFirst().orElseThrow());
        }
    }

    @Test
    void certificatesForAnEndpointWithoutTlsCauseAWarning() throws IOException {
        String trusted = authority.authorityPem().toString();
        try (CapturedLog log = new CapturedLog()) {
            OtlpExporter.open(properties(Map.of("otel.exporter.otlp.certificate", trusted)))
                    .close();
            OtlpExporter.open(properties(Map.of(
                            "otel.exporter.otlp.certificate",
                            trusted,
                            "otel.exporter.otlp.endpoint",
                            "https://collector:4317")))
                    .close();
            assertThat(log.lines("no effect")).singleElement().asString().contains("http://localhost:4317", "https://");
        }
    }

    @Test
    void toStringHasNoCredentials() {
        assertThat(check(Map.of("otel.exporter.otlp.endpoint", "http://alice:s3cr3t@collector:4317"))
                        .toString())
                .doesNotContain("s3cr3t", "Basic");
    }
}
