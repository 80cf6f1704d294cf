/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;

/**
 * The version of Kafka on the class path.
 *
 * @param version for example 4.4.0; empty if it is unknown
 */
record RunningKafka(String version) {
    // The class that returns it changed in 4.4; the resource is the same in all versions.
    private static final String RESOURCE = "/kafka/kafka-version.properties";
    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

    static RunningKafka detect() {
        try (InputStream in = ConfigException.class.getResourceAsStream(RESOURCE)) {
            Properties properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return new RunningKafka(properties.getProperty("version", ""));
        } catch (IOException e) {
            return new RunningKafka("");
        }
    }

    /** Returns whether the broker lacks the limit of apache/kafka pull request 22327. Kafka 3.7 does not decompress. */
    boolean decompressesWithoutLimit() {
        return (isAtLeast(3, 8, 0) && !isAtLeast(4, 2, 2)) || (isAtLeast(4, 3, 0) && !isAtLeast(4, 3, 1));
    }

    boolean isAtLeast(int major, int minor, int patch) {
        Matcher matcher = NUMBERS.matcher(version);
        int[] numbers = new int[3];
        if (matcher.lookingAt()) {
            Arrays.setAll(numbers, i -> Integer.parseInt(matcher.group(i + 1)));
        }
        return Arrays.compare(numbers, new int[] {major, minor, patch}) >= 0;
    }
}
