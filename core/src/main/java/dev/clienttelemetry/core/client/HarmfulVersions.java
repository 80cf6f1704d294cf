/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Looks up the known defects of client software in the table {@code harmful-versions.txt}. Thread-safe. */
public final class HarmfulVersions {
    /** The suffix of a subscription name that confirms that the subscription's Java clients can load zstd. */
    public static final String OPT_IN_SUFFIX = "-with-zstd";

    /** Why no subscription should match a Java client that reports no version, as a verb phrase like a defect's text. */
    public static final String UNKNOWN_VERSION_RISK =
            "may be a shaded jar that a subscription breaks, such as Flink's SQL connector";

    private static final List<Defect> ALL = load();

    /** The event that triggers a defect. */
    public enum Trigger {
        /** The application's normal workload. */
        WORK,
        /** A subscription that matches the client. */
        SUBSCRIPTION,
        /** A subscription that matches a client that cannot load zstd. */
        ZSTD,
        /** A lost connection. Such a defect affects only the telemetry, so the version does not count as harmful. */
        DISCONNECT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A known defect in a range of versions.
     *
     * @param kind the kind of client, such as {@code producer}; {@code *} for all
     * @param text the defect's impact, as a verb phrase
     * @param reference the URL of the public bug report
     */
    public record Defect(
            String software, String first, String last, String kind, Trigger trigger, String text, String reference) {
        /** Returns whether a release is in the range. */
        public boolean affects(Release release) {
            return !release.isBefore(Release.of(first)) && !Release.of(last).isBefore(release);
        }
    }

    private HarmfulVersions() {}

    private static List<Defect> load() {
        try (InputStream in = HarmfulVersions.class.getResourceAsStream("harmful-versions.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" \\| ", -1))
                    .map(cells -> new Defect(
                            cells[0],
                            cells[1],
                            cells[2],
                            cells[3],
                            Trigger.valueOf(cells[4].toUpperCase(Locale.ROOT)),
                            cells[5],
                            cells[6]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the whole table. */
    public static List<Defect> all() {
        return ALL;
    }

    /** Returns the known defects of this software that affect the application, for one kind of client. */
    public static List<Defect> of(Software software, String kind) {
        Software library = software.library();
        return ALL.stream()
                .filter(defect -> defect.software().equals(library.name())
                        && defect.trigger() != Trigger.DISCONNECT
                        && (defect.kind().equals("*") || defect.kind().equals(kind))
                        && defect.affects(Release.of(library.version())))
                .toList();
    }

    /**
     * Returns the defects of this software that an event can trigger. An unknown version, as reported by some shaded
     * jars, is assumed to be affected.
     */
    public static List<Defect> causedBy(Trigger trigger, Software software) {
        Software library = software.library();
        Release release = Release.of(library.version());
        return ALL.stream()
                .filter(defect -> defect.software().equals(library.name())
                        && defect.trigger() == trigger
                        && (release.equals(Release.UNKNOWN) || defect.affects(release)))
                .toList();
    }
}
