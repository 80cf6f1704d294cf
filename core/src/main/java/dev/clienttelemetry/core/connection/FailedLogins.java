/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import dev.clienttelemetry.core.connection.ListenerProbe.Found;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.TokenFailure;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.jspecify.annotations.Nullable;

/** Explains why a client has not obtained a token or a ticket, or why a broker has rejected its credentials. Thread-safe. */
final class FailedLogins {
    static final String NO_TOKEN = "Cannot obtain an OAuth token: ";

    /** The login module asks for a name or a password if it has neither a ticket nor a key. */
    private static final Pattern KERBEROS_PROMPT = Pattern.compile("asked for a password|Unable to obtain");

    private final ClientDescription client;
    private final @Nullable KerberosProbe kerberos;

    FailedLogins(ClientDescription client, @Nullable KerberosProbe kerberos) {
        this.client = client;
        this.kerberos = kerberos;
    }

    /** Returns whether the request for an OAuth token or the Kerberos login has failed, which may be temporary. */
    static boolean isRetriable(Throwable failure) {
        return TokenFailure.in(failure).filter(TokenFailure::isFailedRequest).isPresent()
                || isFailedKerberosLogin(failure);
    }

    /** Explains a failed login at the KDC or the token endpoint, or returns nothing for any other failure. */
    Optional<String> atIdentityProvider(Throwable failure) {
        if (isFailedKerberosLogin(failure)) {
            return Optional.of(kerberosLogin(failure));
        }
        return TokenFailure.in(failure).map(this::oauthLogin);
    }

    /**
     * Explains a failed SASL authentication, or a timeout that Kerberos has caused. It may block while it asks the KDC.
     *
     * @param found what is listening at the bootstrap addresses
     * @return nothing if the failure has another cause
     */
    Optional<String> probeAtBroker(Throwable cause, List<Found> found) {
        if (String.valueOf(cause.getMessage()).endsWith("enabled mechanisms are []")) {
            return Optional.of(listenerWithoutSasl());
        }
        if (cause instanceof UnsupportedSaslMechanismException) {
            return Optional.of(rejected(cause, "sasl.mechanism"));
        }
        Optional<Exception> noTicket = probeKerberos(found);
        if (noTicket.isPresent()) {
            return Optional.of(kerberosAuthentication(noTicket.get()));
        }
        if (cause instanceof AuthenticationException) {
            return Optional.of(kerberos == null ? rejected(cause, "sasl.jaas.config") : kerberosAuthentication(cause));
        }
        return Optional.empty();
    }

    private String listenerWithoutSasl() {
        String protocol = client.securityProtocol();
        return cannotAuthenticate() + ": the listener does not use SASL, and the security protocol is " + protocol
                + ". Set " + client.nameOf("security.protocol") + " to " + protocol.replace("SASL_", "")
                + ", or check that both the bootstrap port and advertised.listeners lead to a SASL listener.";
    }

    private String rejected(Throwable cause, String setting) {
        return cannotAuthenticate() + ": " + ExceptionText.text(cause) + ". Check " + client.nameOf(setting) + ".";
    }

    private String cannotAuthenticate() {
        return "Cannot authenticate to " + client.bootstrapServers();
    }

    private String oauthLogin(TokenFailure failure) {
        Optional<String> proxyRemedy = new ProxyVariables(System.getenv()).remedy(/* tls= */ true);
        return NO_TOKEN + failure.reason() + ". Check the endpoint in "
                + client.nameOf("sasl.oauthbearer.token.endpoint.url") + ", and the client's credentials."
                + proxyRemedy.map(remedy -> " " + remedy + ".").orElse("");
    }

    private Optional<Exception> probeKerberos(List<Found> found) {
        if (kerberos == null) {
            return Optional.empty();
        }
        return found.stream()
                .filter(Found::accepts)
                .findFirst()
                .map(one -> BootstrapAddress.host(one.address()))
                .flatMap(kerberos::probe);
    }

    private String kerberosAuthentication(Throwable failure) {
        if (isFailedKerberosLogin(failure)) {
            return kerberosLogin(failure);
        }
        return cannotAuthenticate() + " with Kerberos: " + ExceptionText.text(failure) + ". Check that "
                + client.nameOf("sasl.kerberos.service.name")
                + " and the host name match the broker's principal, and that the KDC is reachable.";
    }

    private static boolean isFailedKerberosLogin(Throwable failure) {
        return Causes.of(failure)
                .filter(LoginException.class::isInstance)
                .anyMatch(cause -> Causes.wasThrownIn(cause, KerberosProbe.LOGIN_MODULE));
    }

    private String kerberosLogin(Throwable failure) {
        String cannotLogIn = "Cannot log in with Kerberos: ";
        String cause = ExceptionText.text(failure);
        String jaas = client.nameOf("sasl.jaas.config");
        if (!KERBEROS_PROMPT.matcher(cause).find()) {
            return cannotLogIn + cause + ". Check that the KDC in krb5.conf is reachable, and check the principal and"
                    + " the keytab in " + jaas + ".";
        }
        File keytab = kerberos == null ? null : kerberos.keytab();
        if (keytab == null) {
            return cannotLogIn + "there is no valid ticket in a ticket cache, and no key for the principal in a keytab."
                    + " Run kinit if the ticket has expired, or check " + jaas + ".";
        }
        return cannotLogIn + "the keytab " + Quoted.line(keytab.getAbsolutePath()) + " " + problemOf(keytab)
                + ". Check keyTab and principal in " + jaas + ".";
    }

    private static String problemOf(File keytab) {
        if (!keytab.exists()) {
            return "does not exist";
        }
        return keytab.isFile() && keytab.canRead() ? "has no key for the principal" : "is not a readable file";
    }
}
