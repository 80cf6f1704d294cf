/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;

/**
 * Gives a Streams application an Admin client that does not push. Kafka Streams rejects
 * {@code admin.enable.metrics.push=false} unless the metrics of its threads are turned off too.
 */
public final class SilentAdminSupplier extends DefaultKafkaClientSupplier {
    static final String SETTING = "default.client.supplier=" + SilentAdminSupplier.class.getName();

    @Override
    public Admin getAdmin(Map<String, Object> configuration) {
        Map<String, Object> silent = new HashMap<>(configuration);
        silent.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        return super.getAdmin(silent);
    }
}
