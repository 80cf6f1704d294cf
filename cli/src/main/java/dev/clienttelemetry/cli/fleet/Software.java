/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

/** The name and version of client software, as the client reports them. */
public record Software(String name, String version) implements Comparable<Software> {
    @Override
    public int compareTo(Software other) {
        int order = name.compareTo(other.name);
        order = order != 0 ? order : VersionOrder.compare(version, other.version);
        return order != 0 ? order : version.compareTo(other.version);
    }
}
