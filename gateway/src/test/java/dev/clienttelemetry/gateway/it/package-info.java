/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Tests the packaged filter in a real Kroxylicious between real clients and real brokers, each in its own process. */
package dev.clienttelemetry.gateway.it;
