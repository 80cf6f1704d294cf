/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.core.client.Release;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.xerial.snappy.SnappyInputStream;

/**
 * The versions of Kafka and of its snappy-java on the class path. Each is empty if it is unknown.
 *
 * @param version for example 4.4.0, or Confluent's 7.9.0-ccs
 * @param snappyVersion for example 1.1.10.7
 */
record RunningKafka(String version, String snappyVersion) {
    // The class that returns the version changed in 4.4, but this resource is the same in all versions.
    private static final String RESOURCE = "/kafka/kafka-version.properties";
    private static final Pattern SNAPPY_NUMBERS = Pattern.compile("\\d{1,4}(\\.\\d{1,4}){2,3}");
    private static final int[] FIRST_SAFE_SNAPPY = {1, 1, 10, 10};

    static RunningKafka detect() {
        return new RunningKafka(readVersion(), readSnappyVersion());
    }

    private static String readVersion() {
        try (InputStream in = ConfigException.class.getResourceAsStream(RESOURCE)) {
            Properties properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return properties.getProperty("version", "");
        } catch (IOException e) {
            return "";
        }
    }

    private static String readSnappyVersion() {
        try {
            return Objects.requireNonNullElse(
                    SnappyInputStream.class.getPackage().getImplementationVersion(), "");
        } catch (NoClassDefFoundError removed) {
            return "";
        }
    }

    /**
     * Returns whether the broker lacks the decompression limit added in apache/kafka pull request 22327. Kafka 3.7 does
     * not decompress.
     */
    boolean decompressesWithoutLimit() {
        return (isAtLeast(3, 8, 0) && !isAtLeast(4, 2, 2)) || (isAtLeast(4, 3, 0) && !isAtLeast(4, 3, 1));
    }

    /** Returns whether snappy-java allocates the size that a block or a chunk declares, before Kafka applies its limit. */
    boolean snappyTrustsDeclaredSizes() {
        Matcher matcher = SNAPPY_NUMBERS.matcher(snappyVersion);
        if (!matcher.lookingAt()) {
            return false;
        }
        int[] numbers = Arrays.stream(matcher.group().split("\\."))
                .mapToInt(Integer::parseInt)
                .toArray();
        return Arrays.compare(numbers, FIRST_SAFE_SNAPPY) < 0;
    }

    boolean isAtLeast(int major, int minor, int patch) {
        return !Release.of(version).isBefore(new Release(major, minor, patch));
    }
}
