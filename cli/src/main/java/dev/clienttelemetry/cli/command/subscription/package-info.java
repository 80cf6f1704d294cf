/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Contains the commands that validate, compare and apply subscriptions. They use the subscription model of {@code core}, and
 * nothing that inspects a cluster.
 */
package dev.clienttelemetry.cli.command.subscription;
