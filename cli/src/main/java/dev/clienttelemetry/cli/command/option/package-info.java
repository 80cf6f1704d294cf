/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Contains what all commands share: the options for the connection and the output format, the parsing of arguments, and the
 * exit codes.
 */
package dev.clienttelemetry.cli.command.option;
