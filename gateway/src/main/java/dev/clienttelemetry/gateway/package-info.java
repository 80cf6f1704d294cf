/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Contains the gateway's settings and lifecycle: its subscriptions, its worker threads, and the payloads waiting for
 * the upstream broker. It uses {@code protocol} and the plugin's pipeline, but no Kroxylicious API.
 */
package dev.clienttelemetry.gateway;
