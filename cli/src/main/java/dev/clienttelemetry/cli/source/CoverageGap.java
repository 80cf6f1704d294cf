/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import dev.clienttelemetry.core.message.ExceptionText;

/**
 * Describes something that could not be read.
 *
 * @param message what is missing and why, as a sentence for the operator
 */
public record CoverageGap(Kind kind, String message) {
    /** Follows the name of a missing permission, because the right ACLs depend on the cluster's settings. */
    public static final String ACL_RECIPE =
            "For the right ACLs, see \"A secured cluster\" in installation.md, because a wildcard can lock out applications.";

    /** The cause of a gap. */
    public enum Kind {
        /** The cluster, or a part of it, did not answer. */
        UNAVAILABLE,
        /** The principal lacks a permission. */
        DENIED,
        /** The telemetry topic does not exist. */
        NO_TOPIC,
        /** The telemetry topic does not exist, and the brokers do not accept telemetry. */
        NO_PLUGIN,
        /** The cluster lacks an API, for example client telemetry before Kafka 3.7 or with ZooKeeper. */
        UNSUPPORTED,
        /** The cluster lacks the API that lists groups. */
        NO_GROUP_LISTING,
        /** The cluster lacks the API that lists transactions. */
        NO_TRANSACTION_LISTING,
        /** Records were invalid, came from another cluster, or did not fit into memory. */
        SKIPPED,
        /**
         * A resource appears in pushes, but the Admin API does not list it. The principal may lack a permission, or the
         * pushes may be wrong.
         */
        HIDDEN,
        /** The clock of this machine differs from the cluster's. */
        CLOCK,
        /** Pushes or the ages of records are still being read. */
        LOADING,
        /** The principal lacks a permission that only some checks need. */
        RESTRICTED
    }

    /**
     * Returns the note that the cluster lacks an API, or the version of it that is needed.
     *
     * @param subject what the request would have read
     */
    public static CoverageGap unsupported(Kind kind, String subject, Throwable failure) {
        return new CoverageGap(
                kind,
                "The cluster does not support the request that reads " + subject + " (" + ExceptionText.text(failure)
                        + "). The checks that need this data are skipped.");
    }

    /** Returns whether a read failed. */
    public boolean isFailure() {
        return kind == Kind.UNAVAILABLE || kind == Kind.DENIED;
    }

    /** Returns whether the failure lasts until the process is restarted, even if its cause is removed. */
    public boolean needsRestart() {
        return message.contains(CompressionLibraries.FAILURE);
    }
}
