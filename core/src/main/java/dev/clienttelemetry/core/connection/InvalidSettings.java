/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.Secrets;
import java.io.IOException;
import java.security.UnrecoverableKeyException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/** Explains why Kafka rejects a client's settings, in one line without secrets. It does no I/O. Thread-safe. */
public final class InvalidSettings {
    private static final String TOKEN_ENDPOINT = "sasl.oauthbearer.token.endpoint.url";
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String ALLOWED_FILES = "org.apache.kafka.sasl.oauthbearer.allowed.files";
    private static final Pattern MISSING_CLASS = Pattern.compile("No LoginModule found|Class \\S+ could not be found");

    private final UnaryOperator<String> settingName;

    /**
     * Creates an instance for one client.
     *
     * @param settingName maps a client setting to the key that the operator configures
     */
    public InvalidSettings(UnaryOperator<String> settingName) {
        this.settingName = settingName;
    }

    /**
     * Returns the error message for an invalid address.
     *
     * @param address an address without a valid port
     */
    public String invalidAddress(String address) {
        if (address.isEmpty()) {
            return settingName.apply("bootstrap.servers")
                    + " has an empty entry. Remove any extra comma, and write each address as host:port.";
        }
        return "Invalid address " + Quoted.text(Secrets.hidden(address)) + " in "
                + settingName.apply("bootstrap.servers")
                + ": it needs a port from 1 to 65535. Write host:port, for example broker1:9092.";
    }

    /** Returns what Kafka has rejected, with the remedy if one is known. */
    public String explain(Throwable failure) {
        return rejectedCredentials(failure).orElseGet(() -> withMissingSetting(ExceptionText.text(failure)));
    }

    /** Explains an OAuth setting or a private key that Kafka has rejected, or returns nothing for any other failure. */
    Optional<String> rejectedCredentials(Throwable failure) {
        return oauthSetting(failure)
                .map(reason -> FailedLogins.NO_TOKEN + reason)
                .or(() -> pemKey(failure))
                .or(() -> keyPassword(failure));
    }

    /**
     * Explains a URL or a file that Kafka rejects before the login. Kafka's own message would be truncated before its
     * remedy, and quotes a malformed URL, in which secrets cannot be recognized.
     */
    private Optional<String> oauthSetting(Throwable failure) {
        String messages = Causes.of(failure).map(Throwable::getMessage).collect(Collectors.joining(" "));
        if (messages.contains(ALLOWED_URLS)) {
            return Optional.of("Kafka does not allow the URL in " + settingName.apply(TOKEN_ENDPOINT)
                    + ". Add the whole URL to the system property " + ALLOWED_URLS + ", and restart.");
        }
        if (messages.contains(ALLOWED_FILES)) {
            return Optional.of("Kafka does not allow a file in " + settingName.apply("sasl.oauthbearer.*")
                    + ". Add its path to the system property " + ALLOWED_FILES + ", and restart.");
        }
        if (messages.contains(TOKEN_ENDPOINT) && messages.contains("that is malformed")) {
            return Optional.of("the URL in " + settingName.apply(TOKEN_ENDPOINT)
                    + " is malformed. Write a URL such as https://login.example.com/token.");
        }
        return Optional.empty();
    }

    private Optional<String> pemKey(Throwable failure) {
        return Causes.of(failure)
                .filter(InvalidConfigurationException.class::isInstance)
                .filter(cause -> String.valueOf(cause.getMessage()).startsWith("Invalid PEM keystore"))
                .findFirst()
                .map(cause -> ExceptionText.text(cause) + ". If the key is encrypted, set "
                        + settingName.apply("ssl.key.password") + " to its password. Check that the key in "
                        + settingName.apply("ssl.keystore.key")
                        + " or "
                        + settingName.apply("ssl.keystore.location")
                        + " is in PKCS#8 format. If it is not, run 'openssl pkcs8 -topk8 -nocrypt -in FILE -out NEW_FILE',"
                        + " replace only the key with the content of NEW_FILE, and remove any "
                        + settingName.apply("ssl.key.password") + ".");
    }

    private Optional<String> keyPassword(Throwable failure) {
        // If the password of the whole store is wrong, the JDK wraps the same exception in an IOException.
        boolean keyIsLocked = Causes.of(failure).anyMatch(UnrecoverableKeyException.class::isInstance)
                && Causes.of(failure).noneMatch(IOException.class::isInstance);
        if (!keyIsLocked) {
            return Optional.empty();
        }
        return Optional.of(ExceptionText.text(failure) + ". Set " + settingName.apply("ssl.key.password")
                + " to the password of the key in the key store.");
    }

    /** Adds the remedy to those of Kafka's messages that describe only the consequence of a missing key or jar. */
    private String withMissingSetting(String text) {
        if (text.contains("No serviceName defined")) {
            return text + ". Kafka's default mechanism is Kerberos. Set " + settingName.apply("sasl.mechanism")
                    + " to the listener's mechanism, such as PLAIN or SCRAM-SHA-512, or for Kerberos set "
                    + settingName.apply("sasl.kerberos.service.name") + ".";
        }
        if (text.contains("'KafkaClient' entry")) {
            return text + ". Kafka's Java client ignores librdkafka's sasl.username and sasl.password. Set "
                    + settingName.apply("sasl.jaas.config") + "; for PLAIN, it is"
                    + " org.apache.kafka.common.security.plain.PlainLoginModule required username=\"USER\""
                    + " password=\"PASSWORD\"; and for SCRAM, replace plain.Plain with scram.Scram.";
        }
        if (text.contains("but certificate chain is not specified")
                || text.contains("but private key is not specified")) {
            return text + ". Set both " + settingName.apply("ssl.keystore.key") + " and "
                    + settingName.apply("ssl.keystore.certificate.chain") + ".";
        }
        return MISSING_CLASS.matcher(text).find()
                ? text + ". Check the name of the class, and add its jar to the environment variable CLASSPATH."
                : text;
    }
}
