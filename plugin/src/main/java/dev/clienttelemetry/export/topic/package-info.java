/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Exports to the telemetry topic, with one record for each push. Uses Kafka's producer and Admin client. */
package dev.clienttelemetry.export.topic;
