/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Shares one {@link BrokerWithPlugin} between tests, and closes it after the last test. It runs the newest Kafka with
 * default settings, except that it also includes the metrics of franz-go's recorded application. Use it only in tests
 * that change neither the broker nor the receiver, and that only look at their own clients.
 */
public final class SharedBroker implements ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SharedBroker.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == BrokerWithPlugin.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot().getStore(NAMESPACE).computeIfAbsent("broker", key -> start());
    }

    private static BrokerWithPlugin start() {
        try {
            return BrokerWithPlugin.builder()
                    .property("client.telemetry.metrics.include", "org.apache.kafka.,my.app.")
                    .start();
        } catch (Exception e) {
            throw new IllegalStateException("the broker of the tests did not start", e);
        }
    }
}
