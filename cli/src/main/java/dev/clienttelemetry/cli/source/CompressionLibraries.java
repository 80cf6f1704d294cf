/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;

/** Explains why the native code of a compression library cannot be loaded. The JVM does not load such a library again. */
public final class CompressionLibraries {
    static final String FAILURE = "a compression library cannot be loaded";

    private CompressionLibraries() {}

    /** Returns the failure and its remedy, as a text that follows a colon. */
    public static String explain(Throwable failure) {
        return FAILURE + ". It is unpacked into java.io.tmpdir, which is "
                + Quoted.text(System.getProperty("java.io.tmpdir"))
                + ". Free some space there if it is full, or set CLIENT_METRICS_OPTS=-Djava.io.tmpdir=DIRECTORY to a"
                + " writable directory that is not mounted with noexec. Then restart client-metrics. The cause is: "
                + ExceptionText.text(failure);
    }
}
