/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The plugin's keys, their defaults and their validation. Creates the settings of the packages below it. */
package dev.clienttelemetry.config;
