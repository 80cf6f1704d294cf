/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.connection.ConfigText;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Secrets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** Creates the plugin's own instance of a provider that is listed in the broker's {@code config.providers}. */
public final class NamedConfigProvider {
    /** Kafka's list of provider names. */
    public static final String CONFIG_PROVIDERS = "config.providers";

    /** The system property by which an operator restricts the provider classes that Kafka instantiates. */
    static final String ALLOWED_CLASSES_PROPERTY = "org.apache.kafka.automatic.config.providers";

    private NamedConfigProvider() {}

    /**
     * Creates and configures a provider. Reads the same keys as the broker: {@code config.providers},
     * {@code config.providers.<name>.class} and {@code config.providers.<name>.param.*}, and obeys the system property
     * {@value #ALLOWED_CLASSES_PROPERTY}.
     *
     * @param key the key by which the provider was chosen, for messages
     * @param name the provider's name
     * @param configs the broker's configs
     * @return the configured provider, which the caller closes
     * @throws ConfigException if the name is unknown, the class is not allowed or cannot be instantiated, or the
     *     provider rejects its parameters
     */
    public static ConfigProvider create(String key, String name, Map<String, ?> configs) {
        List<String> names = ConfigText.list(configs.get(CONFIG_PROVIDERS));
        if (!names.contains(name)) {
            throw new ConfigException(
                    key,
                    name,
                    names.isEmpty()
                            ? "It must be a name in " + CONFIG_PROVIDERS + ", which is not set."
                            : "It must be one of " + CONFIG_PROVIDERS + ": " + String.join(", ", names) + ".");
        }
        String classKey = CONFIG_PROVIDERS + "." + name + ".class";
        String className = ConfigText.of(configs.get(classKey));
        if (className.isEmpty()) {
            throw new ConfigException(key, name, "The provider's class must be set: " + classKey + ".");
        }
        return ofClass(classKey, className, params(CONFIG_PROVIDERS + "." + name + ".param.", configs));
    }

    /**
     * Creates and configures a provider of the given class.
     *
     * @param classKey the key of the class, for messages
     * @param className the class's name
     * @param parameters the provider's parameters
     * @return the configured provider, which the caller closes
     * @throws ConfigException if the class is not allowed or cannot be instantiated, or the provider rejects its
     *     parameters
     */
    public static ConfigProvider ofClass(String classKey, String className, Map<String, ?> parameters) {
        String allowed = System.getProperty(ALLOWED_CLASSES_PROPERTY);
        if (allowed != null && !ConfigText.list(allowed).contains(className)) {
            throw new ConfigException(className + " is not allowed. The system property '" + ALLOWED_CLASSES_PROPERTY
                    + "' must name it.");
        }
        try {
            ConfigProvider provider = instantiate(className);
            if (provider instanceof ClientMetricsConfigProvider builtIn) {
                builtIn.configureOrThrow(parameters);
            } else {
                provider.configure(parameters);
            }
            return provider;
        } catch (ConfigException e) {
            throw new ConfigException(Secrets.hidden(String.valueOf(e.getMessage())));
        } catch (Exception | LinkageError e) {
            throw new ConfigException(classKey, className, "The provider cannot be created: " + ExceptionText.text(e));
        }
    }

    /** Loads the class as Kafka does: with the thread's context class loader, or else with Kafka's own. */
    private static ConfigProvider instantiate(String className) throws ClassNotFoundException {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), ConfigProvider.class.getClassLoader());
        Class<? extends ConfigProvider> type =
                Class.forName(className, true, loader).asSubclass(ConfigProvider.class);
        try {
            return type.getDeclaredConstructor().newInstance();
        } catch (NoSuchMethodException e) {
            throw new KafkaException(className + " needs a public constructor without arguments", e);
        } catch (ReflectiveOperationException e) {
            throw new KafkaException("Cannot instantiate " + className, e);
        }
    }

    private static Map<String, Object> params(String prefix, Map<String, ?> configs) {
        Map<String, Object> params = new HashMap<>();
        configs.forEach((configKey, value) -> {
            if (configKey.startsWith(prefix)) {
                params.put(configKey.substring(prefix.length()), value);
            }
        });
        return params;
    }
}
