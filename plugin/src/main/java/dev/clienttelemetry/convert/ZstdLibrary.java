/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import com.github.luben.zstd.util.Native;
import dev.clienttelemetry.core.message.ExceptionText;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the zstd library can be loaded. Clients prefer zstd for pushes even if no application uses it for
 * records, so the plugin may be the first to need it on a host.
 */
public final class ZstdLibrary {
    private ZstdLibrary() {}

    /** Loads the native library. Returns null on success, or otherwise the cause and the remedy. Thread-safe. */
    public static @Nullable String failure() {
        try {
            // Unlike a class initializer, this call can be repeated after a failure, so a failure here does not affect
            // Kafka.
            Native.load();
            return null;
        } catch (RuntimeException | LinkageError e) {
            return "zstd cannot be loaded: " + ExceptionText.text(e) + ". It is unpacked into java.io.tmpdir, which is "
                    + System.getProperty("java.io.tmpdir")
                    + ". Set -Djava.io.tmpdir to a writable directory that is not mounted with noexec";
        }
    }
}
