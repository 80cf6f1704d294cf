/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.convert.ConvertedPush;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.ClientInstance;

/** Converts the pushes of one worker. For one thread. */
interface Conversion {
    /** Converts a push. */
    ConvertedPush convert(ReceivedPush push);

    /** Drops the state of an instance that has ended. */
    void forget(ClientInstance instance);
}
