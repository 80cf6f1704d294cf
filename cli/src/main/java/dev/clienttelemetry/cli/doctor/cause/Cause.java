/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import java.util.Optional;

/** Recognizes one reason why a consumer is not keeping up. {@link Causes} defines the order of precedence. */
interface Cause {
    /** Returns the explanation, if the evidence supports this cause. */
    Optional<Explanation> explain(Symptoms symptoms);
}
