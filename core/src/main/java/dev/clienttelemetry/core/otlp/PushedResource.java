/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

/** A resource of a {@link Push}. Consecutive equal resources are merged into one object. */
public final class PushedResource extends Container {
    PushedResource(Push push) {
        super(push);
    }

    /** Returns the attributes. All resources of a push share one reader. */
    public AttributeReader attributes() {
        return push.resourceAttributes.of(this);
    }
}
