/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Contains the examination of one snapshot, and the interpretations of pushed metrics that several steps of the doctor
 * share. This package uses {@code finding} and {@code fleet}.
 */
package dev.clienttelemetry.cli.doctor.evidence;
