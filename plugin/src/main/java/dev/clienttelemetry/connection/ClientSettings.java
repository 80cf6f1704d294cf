/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import dev.clienttelemetry.core.connection.BootstrapAddress;
import dev.clienttelemetry.core.connection.ClientDescription;
import dev.clienttelemetry.core.connection.ConnectionFailure;
import dev.clienttelemetry.core.connection.InvalidSettings;
import dev.clienttelemetry.core.connection.ListenerProbe;
import dev.clienttelemetry.core.connection.Probes;
import dev.clienttelemetry.core.connection.SslStore;
import dev.clienttelemetry.core.message.ExceptionText;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Derives the settings for a Kafka client that connects a broker to its own cluster. The defaults are the advertised
 * address and the security settings of the inter-broker listener, and the operator can override them with the client's
 * {@linkplain PluginClient#prefix prefixed keys}. A key store or trust store that these keys name replaces the broker's
 * as a whole.
 */
public final class ClientSettings {
    private static final String INTER_BROKER_LISTENER = "inter.broker.listener.name";
    private static final String INTER_BROKER_PROTOCOL = "security.inter.broker.protocol";
    private static final String PROTOCOL_MAP = "listener.security.protocol.map";
    private static final String ADVERTISED_LISTENERS = "advertised.listeners";
    private static final String LISTENERS = "listeners";
    private static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
    private static final String SECURITY_PROTOCOL = "security.protocol";
    private static final String SERVICE_NAME = "sasl.kerberos.service.name";
    private static final String REQUEST_TIMEOUT = "request.timeout.ms";
    private static final String API_TIMEOUT = "default.api.timeout.ms";
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);
    private static final Set<String> PROTOCOLS = Set.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");

    private final PluginClient kind;
    private final String prefix;
    private final Map<String, ?> broker;
    private final Map<String, Object> own;

    private ClientSettings(PluginClient kind, Map<String, ?> broker) {
        this.kind = kind;
        this.prefix = kind.prefix();
        this.broker = broker;
        this.own = new HashMap<>();
        broker.forEach((key, value) -> {
            if (key.startsWith(prefix) && value != null) {
                own.put(key.substring(prefix.length()), value);
            }
        });
    }

    /**
     * Derives the settings.
     *
     * @param kind the kind of client
     * @param broker the broker's whole configuration, values as Strings or parsed
     * @param clientId the client id that the client gets
     * @return the settings
     * @throws ConfigException if the inter-broker listener cannot be found
     */
    public static Map<String, Object> of(PluginClient kind, Map<String, ?> broker, String clientId) {
        return new ClientSettings(kind, broker).derive(clientId);
    }

    /**
     * Derives the settings and validates them with Kafka's parser. It does not create a client, because that resolves
     * host names and may authenticate, and broker startup must not wait for either.
     *
     * @param kind the kind of client
     * @param broker the broker's whole configuration, values as Strings or parsed
     * @param clientId the client id that the client gets
     * @throws ConfigException in the same cases as {@link #of}, and if Kafka does not accept a value
     */
    public static Map<String, Object> check(PluginClient kind, Map<String, ?> broker, String clientId) {
        Map<String, Object> settings = of(kind, broker, clientId);
        rejectPemAsPath(kind, settings);
        List<String> addresses;
        try {
            addresses = kind.parse(settings).getList(BOOTSTRAP_SERVERS);
        } catch (ConfigException e) {
            throw new ConfigException("In " + kind.prefix() + "*: " + ExceptionText.text(e));
        }
        for (String address : addresses) {
            if (BootstrapAddress.port(address) == null) {
                throw new ConfigException(new InvalidSettings(kind::settingName).invalidAddress(address));
            }
        }
        return settings;
    }

    /**
     * Checks that a client has the SASL settings it needs. Call this before creating each client rather than at
     * startup, because missing credentials must not stop the broker.
     *
     * @param settings as {@link #of} returns them
     * @throws KafkaException if the client uses SASL but no credentials are configured
     */
    static void requireCredentials(PluginClient kind, Map<String, Object> settings) {
        String protocol = ConfigText.of(settings.get(SECURITY_PROTOCOL));
        boolean hasCredentials = settings.containsKey("sasl.jaas.config")
                || settings.keySet().stream().anyMatch(key -> key.startsWith("sasl.login."))
                || settings.containsKey("sasl.client.callback.handler.class")
                // The JVM's JAAS configuration is enough if a mechanism is set for this client.
                || (settings.containsKey("sasl.mechanism")
                        && System.getProperty("java.security.auth.login.config") != null);
        if (protocol.toUpperCase(Locale.ROOT).startsWith("SASL_") && !hasCredentials) {
            throw new KafkaException(protocol + " requires credentials. Set " + kind.prefix() + "sasl.mechanism and "
                    + kind.prefix() + "sasl.jaas.config, and restart");
        }
    }

    /** Rejects PEM content given in place of a file path, because Kafka's client would write it to the broker's log. */
    private static void rejectPemAsPath(PluginClient kind, Map<String, Object> settings) {
        for (String key : List.of("ssl.keystore.location", "ssl.truststore.location")) {
            if (ConfigText.of(settings.get(key)).contains("-----BEGIN")) {
                throw new ConfigException(
                        kind.prefix() + key + " must be the path of a file, but contains PEM. Use " + kind.prefix()
                                + "ssl.keystore.key, ssl.keystore.certificate.chain or ssl.truststore.certificates.");
            }
        }
    }

    /**
     * Returns an object that explains the connection failures of a client with these settings.
     *
     * @param kind the kind of client
     * @param settings as {@link #of} returns them
     */
    public static ConnectionFailure failure(PluginClient kind, Map<String, Object> settings) {
        Probes probes = Probes.of(new ListenerProbe(PROBE_TIMEOUT))
                .withHandshake(cause -> KeyStoreExpiry.explain(cause, kind, settings));
        return new ConnectionFailure(describe(kind, settings), probes);
    }

    static ClientDescription describe(PluginClient kind, Map<String, Object> settings) {
        return new ClientDescription(
                ConfigText.of(settings.get(BOOTSTRAP_SERVERS)),
                ConfigText.of(settings.getOrDefault(SECURITY_PROTOCOL, "PLAINTEXT")),
                kind::settingName,
                kind.permission());
    }

    private Map<String, Object> derive(String clientId) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("client.id", clientId);
        if (kind == PluginClient.ADMIN && !own.containsKey(API_TIMEOUT) && !own.containsKey(REQUEST_TIMEOUT)) {
            settings.put(REQUEST_TIMEOUT, "10000");
            settings.put(API_TIMEOUT, "20000");
        }
        settings.put("reconnect.backoff.max.ms", "10000");
        String listener = listenerName();
        String protocol = protocol(listener);
        if (!own.containsKey(BOOTSTRAP_SERVERS)) {
            settings.put(BOOTSTRAP_SERVERS, address(listener));
            settings.put(SECURITY_PROTOCOL, protocol);
        }
        if (protocol.endsWith("SSL")) {
            putSsl(settings, listener);
        }
        settings.putAll(own);
        putKerberosServiceName(settings, listener);
        if (ConfigText.of(settings.get(SECURITY_PROTOCOL))
                .toUpperCase(Locale.ROOT)
                .endsWith("SSL")) {
            settings.putIfAbsent("ssl.engine.factory.class", RenewingSslEngineFactory.class);
        }
        // Disable reporters and metrics push: the broker's reporters are already running, and this client would
        // otherwise push its metrics to the plugin that created it.
        settings.put("metric.reporters", List.of());
        putIfKnown(settings, "enable.metrics.push", "false");
        putIfKnown(settings, "auto.include.jmx.reporter", "false");
        return settings;
    }

    private String listenerName() {
        String name = text(INTER_BROKER_LISTENER);
        if (name != null) {
            return name;
        }
        String protocol = text(INTER_BROKER_PROTOCOL);
        return protocol == null ? "PLAINTEXT" : protocol;
    }

    private String protocol(String listener) {
        String map = text(PROTOCOL_MAP);
        if (map != null) {
            for (String entry : map.split(",")) {
                int colon = entry.lastIndexOf(':');
                if (colon > 0 && entry.substring(0, colon).trim().equalsIgnoreCase(listener)) {
                    return entry.substring(colon + 1).trim().toUpperCase(Locale.ROOT);
                }
            }
        }
        String asProtocol = listener.toUpperCase(Locale.ROOT);
        if (!PROTOCOLS.contains(asProtocol)) {
            throw new ConfigException(
                    PROTOCOL_MAP,
                    map,
                    "The security protocol of the inter-broker listener " + listener + " is missing.");
        }
        return asProtocol;
    }

    private String address(String listener) {
        String key = text(ADVERTISED_LISTENERS) == null ? LISTENERS : ADVERTISED_LISTENERS;
        String value = text(key);
        for (String entry : (value == null ? "PLAINTEXT://:9092" : value).split(",")) {
            int scheme = entry.indexOf("://");
            int colon = entry.lastIndexOf(':');
            if (scheme > 0
                    && colon > scheme
                    && entry.substring(0, scheme).trim().equalsIgnoreCase(listener)) {
                String host = entry.substring(scheme + 3, colon).trim();
                return (host.isEmpty() ? localHost() : host) + ":"
                        + entry.substring(colon + 1).trim();
            }
        }
        throw new ConfigException(
                key,
                value,
                "The inter-broker listener " + listener + " is missing. Add it, or set " + prefix + BOOTSTRAP_SERVERS
                        + " to an address at which this broker can reach the cluster.");
    }

    // Kafka advertises this name if a listener has no host.
    private static String localHost() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    private void putSsl(Map<String, Object> settings, String listener) {
        String listenerPrefix = listenerPrefix(listener);
        for (String key : kind.configNames()) {
            if (!key.startsWith("ssl.") || belongsToOwnStore(key)) {
                continue;
            }
            Object value = broker.get(listenerPrefix + key);
            if (value == null) {
                value = broker.get(key);
            }
            if (value != null) {
                settings.put(key, value);
            }
        }
    }

    /** A store that the operator names inherits nothing, because the broker's type and passwords need not fit it. */
    private boolean belongsToOwnStore(String key) {
        return Stream.of(SslStore.KEY_STORE, SslStore.TRUST_STORE)
                .anyMatch(store -> store.hasKey(key) && store.isNamedIn(own));
    }

    private void putKerberosServiceName(Map<String, Object> settings, String listener) {
        // Kafka rejects a client whose JAAS configuration has a different service name than its settings.
        if (!ConfigText.of(settings.get("sasl.jaas.config")).contains("serviceName")) {
            Stream.of(listenerPrefix(listener) + "gssapi.", listenerPrefix(listener), "")
                    .map(scope -> text(scope + SERVICE_NAME))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .ifPresent(name -> settings.putIfAbsent(SERVICE_NAME, name));
        }
    }

    private static String listenerPrefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }

    private void putIfKnown(Map<String, Object> settings, String key, Object value) {
        if (kind.configNames().contains(key)) {
            settings.put(key, value);
        }
    }

    private @Nullable String text(String key) {
        String text = ConfigText.of(broker.get(key));
        return text.isEmpty() ? null : text;
    }
}
