/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Defines a source and its observations: records of the telemetry topic, and samples of the Admin API. The subpackages
 * read them from a cluster or a recording. This package uses no other package of the command line.
 */
package dev.clienttelemetry.cli.source;
