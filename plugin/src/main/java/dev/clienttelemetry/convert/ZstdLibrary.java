/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import com.github.luben.zstd.util.Native;
import dev.clienttelemetry.core.message.Causes;
import org.jspecify.annotations.Nullable;

/** Checks that zstd works. Clients prefer it for pushes, also if no application uses it, so its failure can be new to a host. */
public final class ZstdLibrary {
    private ZstdLibrary() {}

    /** Loads the native library. Returns why that failed and what to do, or null if it works. Thread-safe. */
    public static @Nullable String failure() {
        try {
            // Unlike the initializer of a class, this can succeed later, so a failure here does not affect Kafka.
            Native.load();
            return null;
        } catch (RuntimeException | LinkageError e) {
            return "zstd cannot be loaded: " + Causes.text(e) + ". It is unpacked into java.io.tmpdir, which is "
                    + System.getProperty("java.io.tmpdir")
                    + ". Set -Djava.io.tmpdir to a writable directory that is not mounted with noexec";
        }
    }
}
