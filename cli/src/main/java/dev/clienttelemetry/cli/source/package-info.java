/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Reads the telemetry topic and samples the Admin API, or replays a recording of both. This package uses no other
 * package of the command line.
 */
package dev.clienttelemetry.cli.source;
