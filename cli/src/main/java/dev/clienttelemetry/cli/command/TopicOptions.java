/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import picocli.CommandLine.Option;

/** Which topic to read. */
final class TopicOptions {
    @Option(
            names = "--topic",
            paramLabel = "NAME",
            defaultValue = "client-telemetry",
            description =
                    "The topic that the plugin writes (client.telemetry.topic.name); ${DEFAULT-VALUE} by default.")
    private String topic;

    String topic() {
        return topic;
    }
}
