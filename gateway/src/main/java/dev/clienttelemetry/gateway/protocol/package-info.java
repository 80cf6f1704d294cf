/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Implements the broker's side of KIP-714 and KIP-1313 on Kafka's generated message classes. It does not depend on the
 * proxy and does no I/O, and it takes the time from an argument or a clock.
 */
package dev.clienttelemetry.gateway.protocol;
