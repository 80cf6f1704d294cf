/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.proxy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Starts a proxy from a configuration file. It replaces Kroxylicious' own launcher, which is not on Maven Central. It
 * calls the runtime by reflection, so that this module does not depend on it.
 */
public final class ProxyMain {
    /** The line that the process prints as soon as clients can connect. */
    public static final String STARTED = "The proxy has started";

    private static final String PACKAGE = "io.kroxylicious.proxy.";

    private ProxyMain() {}

    /**
     * Runs the proxy until the process is terminated.
     *
     * @param arguments the configuration file
     * @throws Exception if the proxy does not start
     */
    public static void main(String[] arguments) throws Exception {
        Object parser =
                Class.forName(PACKAGE + "config.ConfigParser").getConstructor().newInstance();
        Object configuration;
        try (InputStream file = Files.newInputStream(Path.of(arguments[0]))) {
            configuration = parser.getClass()
                    .getMethod("parseConfiguration", InputStream.class)
                    .invoke(parser, file);
        }
        Class<?> features = Class.forName(PACKAGE + "internal.config.Features");
        Class<?> proxyClass = Class.forName(PACKAGE + "KafkaProxy");
        AutoCloseable proxy = (AutoCloseable) proxyClass
                .getConstructor(
                        Class.forName(PACKAGE + "config.PluginFactoryRegistry"), configuration.getClass(), features)
                .newInstance(
                        parser,
                        configuration,
                        features.getMethod("defaultFeatures").invoke(null));
        proxyClass.getMethod("startup").invoke(proxy);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            try {
                                proxy.close();
                            } catch (Exception e) {
                                throw new IllegalStateException("Cannot stop the proxy", e);
                            }
                        },
                        "proxy-shutdown"));
        System.out.println(STARTED);
        proxyClass.getMethod("block").invoke(proxy);
    }
}
