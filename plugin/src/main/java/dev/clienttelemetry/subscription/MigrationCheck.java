/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import java.io.IOException;

/**
 * Tells whether the cluster is migrating from ZooKeeper. Kafka 3.x accepts a subscription during a migration, but the
 * next active controller then fails to copy it to ZooKeeper, and stops updating ZooKeeper and the brokers that use it.
 */
@FunctionalInterface
interface MigrationCheck {
    /** The check for Kafka 4 and later, which assumes that a migration was finalized before the upgrade. */
    MigrationCheck NONE = () -> false;

    /**
     * Returns whether a migration has begun and is not finalized.
     *
     * @throws IOException if the state is unknown; the message tells the operator why
     */
    boolean isMigrating() throws IOException;
}
