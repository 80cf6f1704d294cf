/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Derives the rows that the terminal and the console show, and their JSON, from a snapshot and its findings. Uses
 * {@code doctor} and {@code fleet}. An unknown number is NaN in Java and {@code null} in JSON.
 */
package dev.clienttelemetry.cli.view;
