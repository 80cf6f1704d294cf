/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Explains the impact on a consumer from pushes and group membership. A cause provides the rule, the evidence and the
 * remedy of a finding, and never lowers its severity. Uses {@code impact} and {@code evidence}.
 */
package dev.clienttelemetry.cli.doctor.cause;
