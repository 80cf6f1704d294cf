/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The rules for the names and values that clients choose: which metrics are included, which spellings a backend treats
 * as equal, and how long strings are truncated. It uses no other package.
 */
package dev.clienttelemetry.core.name;
