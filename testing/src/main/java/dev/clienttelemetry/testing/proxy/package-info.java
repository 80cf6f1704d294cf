/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Runs proxies in front of a cluster: Kroxylicious, from its released artifacts in a separate process, and a proxy that
 * limits the advertised API versions. Uses {@code broker} to install artifacts and to start processes.
 */
package dev.clienttelemetry.testing.proxy;
