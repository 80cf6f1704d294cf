/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Contains the read-only commands that inspect a cluster and its clients, such as {@code top}, {@code doctor} and
 * {@code console}. Each command connects the sources to a history, and passes its snapshots to the doctor and the views.
 */
package dev.clienttelemetry.cli.command.inspection;
