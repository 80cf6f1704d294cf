/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Settings and lifecycle of the gateway: subscriptions, worker threads, and payloads that wait for the upstream. Uses
 * {@code protocol} and the plugin's pipeline, and nothing of the host.
 */
package dev.clienttelemetry.gateway;
