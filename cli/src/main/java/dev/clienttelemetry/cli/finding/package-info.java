/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Defines what the doctor reports and how it is configured: findings, rules, limits and the rules file. Uses only
 * {@code fleet}.
 */
package dev.clienttelemetry.cli.finding;
