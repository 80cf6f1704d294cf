/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassDataTest {
    @Test
    void aJvmWithoutItsOwnArchiveRecordsNoClasses(@TempDir Path directory) throws Exception {
        String options = JavaProcess.run(directory, JavaProcess.classPathWithout(), PrintOptions.class, "-Xshare:off");

        assertThat(options).isEqualTo("[]");
    }

    static final class PrintOptions {
        public static void main(String[] arguments) throws IOException {
            System.out.print(new ClassData(Path.of("first.jar"), true).options());
        }
    }
}
