/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Defines the plugin's keys, defaults and validation, and creates the settings objects for the packages below it. */
package dev.clienttelemetry.config;
