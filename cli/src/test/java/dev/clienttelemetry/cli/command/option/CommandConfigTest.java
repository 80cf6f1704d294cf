/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.cli.source.connection.Connection;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

@Timeout(60)
class CommandConfigTest {
    private static final Duration LONG = Duration.ofSeconds(50);

    @TempDir
    private Path dir;

    /** A shell's {@code <(...)} is such a pipe. It can be read only once, and ends when its writer closes it. */
    @Test
    void readsAPipeToItsEnd() throws Exception {
        Path pipe = pipe();
        CompletableFuture<Map<String, String>> read = CompletableFuture.supplyAsync(
                () -> new CommandConfig(pipe, LONG).read().settings());
        try (OutputStream out = Files.newOutputStream(pipe)) {
            out.write("security.protocol=".getBytes(StandardCharsets.UTF_8));
            out.flush();
            assertThat(read).isNotDone();
            out.write("SSL\nssl.protocol=TLSv1.3".getBytes(StandardCharsets.UTF_8));
        }
        assertThat(read.get()).isEqualTo(Map.of("security.protocol", "SSL", "ssl.protocol", "TLSv1.3"));
    }

    @Test
    void stopsWaitingForAPipeAfterTheTimeout() throws Exception {
        Path pipe = pipe();
        assertThatThrownBy(() -> new CommandConfig(pipe, Duration.ofMillis(100)).read())
                .isInstanceOf(SettingsException.class)
                .hasMessage(
                        "--command-config " + pipe
                                + " is not a regular file, and did not end within 100 ms; the process that writes to it must close it");
        // Releases the thread that is waiting for a writer.
        Files.newOutputStream(pipe).close();
    }

    @Test
    void stopsReadingAnEndlessFileAtTheSizeLimit() {
        assertThatThrownBy(() -> new CommandConfig(Path.of("/dev/zero"), LONG).read())
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("/dev/zero has more than 1048576 bytes");
        assertThat(new CommandConfig(Path.of("/dev/null"), LONG).read().settings())
                .isEmpty();
    }

    @Test
    void ignoresAByteOrderMark() throws Exception {
        Path file = Files.writeString(dir.resolve("client.properties"), "\uFEFFsecurity.protocol=SSL");

        assertThat(new CommandConfig(file, LONG).read().settings()).isEqualTo(Map.of("security.protocol", "SSL"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, Bär€", "ISO-8859-1, Bär"})
    void readsUtf8AndTheEncodingOfKafkasOwnTools(Charset charset, String password) throws Exception {
        Path file = Files.writeString(dir.resolve("client.properties"), "ssl.key.password=" + password, charset);

        assertThat(new CommandConfig(file, LONG).read().settings()).isEqualTo(Map.of("ssl.key.password", password));
    }

    @ParameterizedTest
    @CsvSource({"Bär, true", "B\\u00e4r, false", "Bear, false"})
    void aFailedLoginMentionsEscapesOnlyIfTheFileIsNotAscii(String password, boolean mentioned) throws Exception {
        String text = connect("sasl.jaas.config=Module required password=" + password + ";")
                .explanation()
                .apply(new SaslAuthenticationException("Invalid password"));

        assertThat(text)
                .matches(".* Check sasl.jaas.config in --command-config" + (mentioned ? " .*\\\\uXXXX.*" : "\\."));
    }

    @ParameterizedTest
    @CsvSource({
        "request.timeout.ms, 4000",
        "default.api.timeout.ms, 40000",
        "bootstrap.servers, 'localhost:1,localhost:2'",
        "security.protocol, PLAINTEXT",
        "sasl.mechanism, GSSAPI"
    })
    void aSettingFromAConfigProviderEqualsALiteralOne(String key, String value) throws Exception {
        Path values = Files.writeString(dir.resolve("values"), "value=" + value);

        assertThat(connect(key + "=${file:" + values + ":value}").settings())
                .isEqualTo(connect(key + "=" + value).settings());
    }

    @Test
    void aSecretIsLeftForEachNewClientToResolve() throws Exception {
        String variable = "${file:" + Files.writeString(dir.resolve("values"), "value=s3cret") + ":value}";

        assertThat(connect("ssl.key.password=" + variable).settings().get("ssl.key.password"))
                .isEqualTo(variable);
    }

    private Connection connect(String setting) throws Exception {
        Path file = Files.write(
                dir.resolve("client.properties"),
                List.of(
                        "bootstrap.servers=localhost:1",
                        "config.providers=file",
                        "config.providers.file.class=" + FileConfigProvider.class.getName(),
                        setting));
        ClusterOptions options = new ClusterOptions();
        new CommandLine(CommandSpec.create())
                .addMixin("cluster", options)
                .parseArgs("--command-config", file.toString());
        return options.connection();
    }

    private Path pipe() throws Exception {
        Path pipe = dir.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        return pipe;
    }
}
