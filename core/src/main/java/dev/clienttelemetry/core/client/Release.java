/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.client;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The release of Kafka or librdkafka that a build is based on. */
public record Release(int major, int minor, int patch) {
    /** Represents a version without numbers. It sorts before all releases. */
    public static final Release UNKNOWN = new Release(0, 0, 0);

    private static final int CONFLUENT_PATCHES = 20;
    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})(.*-c(?:cs|e)\\b)?");

    /**
     * Parses a version, ignoring suffixes such as {@code -SNAPSHOT}. Confluent's {@code 7.9.2-ccs} and {@code 7.9.2-ce}
     * count as Kafka 3.9.0, because their last number does not indicate which of Kafka's fixes they contain.
     */
    public static Release of(String version) {
        Matcher numbers = NUMBERS.matcher(version);
        if (!numbers.lookingAt()) {
            return UNKNOWN;
        }
        int major = Integer.parseInt(numbers.group(1));
        int minor = Integer.parseInt(numbers.group(2));
        if (numbers.group(4) == null || major < 5) {
            return new Release(major, minor, Integer.parseInt(numbers.group(3)));
        }
        return major == 6 ? new Release(2, minor + 6, 0) : new Release(major - 4, minor, 0);
    }

    /** Returns the versions of Confluent's first 20 patch releases of this minor version, from Kafka 3.0 on. */
    public Stream<String> confluentVersions() {
        return IntStream.range(0, CONFLUENT_PATCHES)
                .mapToObj(number -> (major + 4) + "." + minor + "." + number)
                .flatMap(version -> Stream.of(version + "-ccs", version + "-ce"));
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }

    /** Returns whether this release is older than the given one. */
    public boolean isBefore(Release other) {
        return Arrays.compare(new int[] {major, minor, patch}, new int[] {other.major, other.minor, other.patch}) < 0;
    }
}
