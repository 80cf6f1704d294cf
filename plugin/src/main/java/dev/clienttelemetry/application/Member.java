/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.core.client.Client;

/**
 * What is kept of a client instance from push to push. Attached to the instance rather than in a table, because there may be a
 * million of them. Belongs to the worker that converts the instance's pushes.
 */
final class Member {
    /** The client for which the application was looked up. */
    Client client;
    /** Null if the instance does not count in any: it left, or there are no application metrics. */
    Application application;
    /** The hash of the latest push; see {@link PushPoints#hash}. */
    long pushHash;

    boolean exported;
    /** Whether the instance ended. It never joins again: one that pushes later is another object. */
    boolean left;
}
