/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.clienttelemetry.core.connection.FileContent;
import dev.clienttelemetry.testing.product.OpenSsl;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class PemFilesTest {
    @Test
    void theMessageAndTheGuideConvertAKeyInAnotherFormat(@TempDir Path directory) throws Exception {
        Certificates.Identity identity = new Certificates(directory).issue("console");
        Path traditional = OpenSsl.traditional(identity.key());
        String message = catchIOException(() -> new PemFiles(identity.certificate(), traditional).load(FileContent::of))
                .getMessage();

        for (String hint : new String[] {message, Files.readString(Path.of("../src/site/markdown/console.md"))}) {
            Path converted = OpenSsl.follow(hint, traditional);

            assertThat(new PemFiles(identity.certificate(), converted)
                            .load(FileContent::of)
                            .size())
                    .isOne();
            Files.delete(converted);
        }
    }
}
