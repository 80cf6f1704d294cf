/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The subscription model of KIP-714: files, validation, review, and changes to a cluster. Uses no class of a host. */
package dev.clienttelemetry.core.subscription;
