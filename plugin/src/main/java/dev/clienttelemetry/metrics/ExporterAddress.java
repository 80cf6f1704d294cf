/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The destination of an exporter's pushes.
 *
 * @param name the exporter's name
 * @param backend the host and port of its backend, unresolved
 */
public record ExporterAddress(String name, @Nullable InetSocketAddress backend) {}
