/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.client;

import java.util.ArrayList;
import java.util.List;

/** Runs kcat, a client that uses librdkafka. See CONTRIBUTING.md for how to install it. */
public final class Kcat {
    /** The environment variable with the path of kcat. */
    public static final String VARIABLE = "KCAT";

    /** The brokers listen only on 127.0.0.1, and kcat exits if it tries ::1 for localhost first. */
    private static final String IPV4_ONLY = "-Xbroker.address.family=v4";

    private Kcat() {}

    /** Returns a producer that sends each line of its input to a topic, and writes its errors to its output. */
    public static ProcessBuilder producer(String bootstrapServers, String topic, String... options) {
        List<String> command =
                new ArrayList<>(List.of(System.getenv(VARIABLE), "-P", "-b", bootstrapServers, "-t", topic, IPV4_ONLY));
        command.addAll(List.of(options));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }
}
