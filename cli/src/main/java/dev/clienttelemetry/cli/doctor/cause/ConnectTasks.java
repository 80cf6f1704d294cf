/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.fleet.Group;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the group of a sink connector. A Connect worker keeps running if a task fails, so the general remedies do
 * not help.
 */
final class ConnectTasks {
    private static final Pattern CLIENT_ID = Pattern.compile("connector-consumer-(.+)-\\d+");

    private ConnectTasks() {}

    /**
     * Returns how to inspect and restart the tasks of a connector, or nothing if the group does not belong to a
     * connector.
     */
    static Optional<String> remedy(Symptoms symptoms) {
        return connector(symptoms)
                .map(name -> "/connectors/"
                        + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20"))
                .map(path -> "This group belongs to a sink connector. In Kafka Connect's REST API, GET " + path
                        + "/status shows whether a task has failed, and why. After you have fixed the cause, restart the"
                        + " failed tasks with POST " + path + "/restart?includeTasks=true&onlyFailed=true.");
    }

    /**
     * Returns the connector's name. Client ids are remembered only within the window, so after that the name is taken
     * from the default group id.
     */
    private static Optional<String> connector(Symptoms symptoms) {
        String application = symptoms.consumer().application().name();
        return symptoms.allMembers()
                .map(member -> CLIENT_ID.matcher(member.clientId()))
                .filter(Matcher::matches)
                .map(matcher -> matcher.group(1))
                .findFirst()
                .or(() -> symptoms.consumer()
                        .group()
                        .map(Group::id)
                        .filter(id -> id.startsWith("connect-"))
                        .filter(id -> id.equals(application) || id.equals("connect-" + application))
                        .filter(id -> symptoms.allMembers().findAny().isEmpty())
                        .map(id -> id.substring("connect-".length())));
    }
}
