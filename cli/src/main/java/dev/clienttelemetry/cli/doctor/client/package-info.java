/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Finds the problems that consumer offsets do not show: problems of producers, brokers and client configuration. Uses
 * {@code evidence}.
 */
package dev.clienttelemetry.cli.doctor.client;
