/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Decides when a finding is pending, fires and resolves. This package uses only {@code finding} and {@code state}. */
package dev.clienttelemetry.cli.doctor.lifecycle;
