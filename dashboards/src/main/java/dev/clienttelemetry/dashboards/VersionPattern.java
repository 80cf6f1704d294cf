/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import dev.clienttelemetry.core.client.HarmfulVersions;
import dev.clienttelemetry.core.client.Release;
import dev.clienttelemetry.core.client.Software;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the table of {@link HarmfulVersions} into regular expressions for PromQL. */
final class VersionPattern {
    private static final int LAST_MAJOR = 30;

    /** If all patch releases up to this one are harmful, so is the whole minor version. */
    private static final int LAST_PATCH = 9;

    private VersionPattern() {}

    /** Returns a pattern for the versions, including vendor builds, that harm at least one of some kinds of client. */
    static String harmful(String software, String... kinds) {
        Predicate<String> harmful =
                version -> Stream.of(kinds).anyMatch(kind -> !HarmfulVersions.of(new Software(software, version), kind)
                        .isEmpty());
        List<String> alternatives = new ArrayList<>();
        for (int major = 0; major <= LAST_MAJOR; major++) {
            Map<String, StringJoiner> minorsByPatches = new LinkedHashMap<>();
            for (int minor = 0; minor <= lastMinor(software); minor++) {
                String patches = patches(major + "." + minor + ".", harmful, software.equals(Software.JAVA));
                if (!patches.isEmpty()) {
                    minorsByPatches
                            .computeIfAbsent(patches, first -> new StringJoiner("|"))
                            .add(Integer.toString(minor));
                }
            }
            for (Map.Entry<String, StringJoiner> entry : minorsByPatches.entrySet()) {
                alternatives.add(major + "[.](" + entry.getValue() + ")[.]" + entry.getKey());
            }
        }
        return "(" + String.join("|", alternatives) + ")([^0-9].*)?";
    }

    /** Returns the highest minor version in the table, which ends a range that continues in the next major version. */
    private static int lastMinor(String software) {
        return HarmfulVersions.all().stream()
                .filter(defect -> defect.software().equals(software))
                .flatMap(defect -> Stream.of(defect.first(), defect.last()))
                .mapToInt(version -> Release.of(version).minor())
                .max()
                .orElseThrow();
    }

    /** Returns a pattern for what follows a prefix such as {@code 3.9.}, or an empty string if no such version is harmful. */
    private static String patches(String prefix, Predicate<String> harmful, boolean hasConfluentBuilds) {
        String digits = IntStream.rangeClosed(0, LAST_PATCH)
                .mapToObj(Integer::toString)
                .filter(patch -> harmful.test(prefix + patch))
                .collect(Collectors.joining());
        if (digits.isEmpty()) {
            return hasConfluentBuilds && harmful.test(prefix + "0-ccs") ? ".*-c(cs|e)" : "";
        }
        return digits.length() > LAST_PATCH ? ".*" : "[" + digits + "]";
    }
}
