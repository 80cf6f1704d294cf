/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Defines the command {@code client-metrics} with picocli, and registers its subcommands. The subcommands are in
 * {@code subscription} and {@code inspection}, and the options that both share are in {@code option}.
 */
package dev.clienttelemetry.cli.command;
