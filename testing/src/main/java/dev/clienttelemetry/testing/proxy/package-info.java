/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Proxies in front of a cluster: Kroxylicious in a process of its own, from its released artifacts, and a proxy that limits
 * the API versions. Uses {@code broker} for laying out artifacts and for processes.
 */
package dev.clienttelemetry.testing.proxy;
