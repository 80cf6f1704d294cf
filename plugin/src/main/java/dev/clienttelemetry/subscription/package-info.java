/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The ConfigProvider that supplies subscriptions, and the synchronizer that applies them to the cluster. The model is
 * in {@code core.subscription}.
 */
package dev.clienttelemetry.subscription;
