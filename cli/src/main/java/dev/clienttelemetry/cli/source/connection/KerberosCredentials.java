/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.connection;

import dev.clienttelemetry.core.connection.KerberosProbe;
import java.io.File;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.jspecify.annotations.Nullable;

/**
 * Uses the Kerberos settings of Kafka's clients directly. A client reads its ticket only once, and treats most Kerberos
 * failures as temporary, so that it reports only a timeout. Thread-safe.
 */
public final class KerberosCredentials implements KerberosProbe {
    private static final String GSSAPI = SaslConfigs.GSSAPI_MECHANISM;

    private final AppConfigurationEntry entry;
    private final @Nullable String serviceName;

    private KerberosCredentials(AppConfigurationEntry entry, @Nullable String configuredName) {
        this.entry = entry;
        this.serviceName = entry.getOptions().get("serviceName") instanceof String name ? name : configuredName;
    }

    /** Returns the credentials in the settings of a client, or nothing unless they are valid and use Kerberos. */
    public static Optional<KerberosCredentials> of(Map<String, ?> settings) {
        if (!areUsedBy(settings)) {
            return Optional.empty();
        }
        try {
            AdminClientConfig config = new AdminClientConfig(settings);
            return JaasContext.loadClientContext(config.values()).configurationEntries().stream()
                    .filter(entry -> entry.getLoginModuleName().endsWith(LOGIN_MODULE))
                    .findFirst()
                    .map(entry ->
                            new KerberosCredentials(entry, config.getString(SaslConfigs.SASL_KERBEROS_SERVICE_NAME)));
        } catch (KafkaException | IllegalArgumentException | SecurityException e) {
            // Kafka's client reports the invalid setting.
            return Optional.empty();
        }
    }

    /** Returns whether the settings of a client select SASL with Kerberos, which is Kafka's default mechanism. */
    static boolean areUsedBy(Map<String, ?> settings) {
        Object mechanism = settings.get(SaslConfigs.SASL_MECHANISM);
        return String.valueOf(settings.get(AdminClientConfig.SECURITY_PROTOCOL_CONFIG))
                        .toUpperCase(Locale.ROOT)
                        .contains("SASL_")
                && (mechanism == null || mechanism.toString().trim().equals(GSSAPI));
    }

    @Override
    public @Nullable File keytab() {
        boolean used = Boolean.parseBoolean(String.valueOf(entry.getOptions().get("useKeyTab")));
        return used && entry.getOptions().get("keyTab") instanceof String path
                ? new File(path.replaceFirst("(?i)^FILE:", ""))
                : null;
    }

    /** Returns when the ticket in the ticket cache expires, or nothing if no cache is used or it has no valid ticket. */
    Optional<Instant> cachedTicketExpiry() {
        if (!Boolean.parseBoolean(String.valueOf(entry.getOptions().get("useTicketCache")))) {
            return Optional.empty();
        }
        // Without these options, the login only reads the cache and never contacts the KDC.
        Map<String, ?> options = new HashMap<>(entry.getOptions());
        options.keySet().retainAll(Set.of("useTicketCache", "ticketCache", "principal"));
        try {
            return logIn(options).getPrivateCredentials(KerberosTicket.class).stream()
                    .map(ticket -> ticket.getEndTime().toInstant())
                    .findFirst();
        } catch (LoginException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Exception> probe(String host) {
        try {
            Subject.doAs(logIn(entry.getOptions()), (PrivilegedExceptionAction<byte[]>) () -> {
                SaslClient client =
                        Sasl.createSaslClient(new String[] {GSSAPI}, null, serviceName, host, Map.of(), null);
                try {
                    return client.evaluateChallenge(new byte[0]);
                } finally {
                    client.dispose();
                }
            });
            return Optional.empty();
        } catch (LoginException e) {
            return Optional.of(e);
        } catch (PrivilegedActionException e) {
            return Optional.of(new KafkaException("no ticket for " + serviceName + "/" + host, e.getException()));
        }
    }

    private Subject logIn(Map<String, ?> options) throws LoginException {
        Map<String, Object> silent = new HashMap<>(options);
        silent.put("doNotPrompt", "true");
        Configuration configuration = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {
                    new AppConfigurationEntry(entry.getLoginModuleName(), entry.getControlFlag(), silent)
                };
            }
        };
        LoginContext context = new LoginContext("KafkaClient", null, null, configuration);
        context.login();
        return context.getSubject();
    }
}
