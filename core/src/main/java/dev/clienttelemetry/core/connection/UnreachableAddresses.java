/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import dev.clienttelemetry.core.connection.ListenerProbe.Found;
import dev.clienttelemetry.core.connection.ListenerProbe.Listener;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;

/**
 * Explains why a client cannot use its bootstrap addresses or the addresses that the brokers advertise. The methods whose
 * names begin with {@code probe} block while they connect to these addresses. Thread-safe.
 */
final class UnreachableAddresses {
    private final ClientDescription client;
    private final Probes probes;

    UnreachableAddresses(ClientDescription client, Probes probes) {
        this.client = client;
        this.probes = probes;
    }

    /** Finds out what is listening at the first bootstrap addresses. */
    List<Found> probeBootstrapServers() {
        return probes.listeners().identifyListeners(client.bootstrapServers(), client.usesTls());
    }

    /** Explains the first listener that responds with another protocol than the client's, if there is one. */
    Optional<String> wrongProtocol(Stream<Found> found) {
        return found.flatMap(one -> wrongProtocol(one).stream()).findFirst();
    }

    private Optional<String> wrongProtocol(Found found) {
        if (found.listener() == Listener.TLS && !client.usesTls()) {
            return Optional.of(client.cannotReach() + found.address() + " speaks TLS, and the security protocol is "
                    + client.securityProtocol() + ". Set " + client.nameOf("security.protocol")
                    + " to SSL or SASL_SSL.");
        }
        if (found.listener() == Listener.PLAINTEXT && client.usesTls()) {
            return Optional.of(client.cannotReach() + found.address()
                    + " does not speak TLS, and the security protocol is " + client.securityProtocol() + ". Set "
                    + client.nameOf("security.protocol") + " to PLAINTEXT or SASL_PLAINTEXT.");
        }
        if (found.listener() == Listener.NOT_KAFKA) {
            return Optional.of(
                    client.cannotReach() + found.address() + " is not a Kafka listener, and responds with another"
                            + " protocol such as HTTP. Check the port in " + client.nameOf("bootstrap.servers") + ".");
        }
        return Optional.empty();
    }

    /** Returns the cause and the remedy of a failed TLS handshake. */
    String probeAfterHandshake(Throwable cause, List<Found> found) {
        Optional<String> known = BrokerCertificate.explainValidity(cause)
                .or(() -> probes.handshake().apply(cause));
        if (known.isPresent()) {
            return known.get() + ".";
        }
        if (Causes.of(cause).noneMatch(CertificateException.class::isInstance)) {
            // The client has not rejected a certificate, so an advertised address may lead to a server without TLS.
            Optional<String> unreachableBroker = probeAdvertisedAddresses(probeMetadata(found));
            if (unreachableBroker.isPresent()) {
                return unreachableBroker.get() + " The client's error was: " + ExceptionText.text(cause) + ".";
            }
        }
        // The JDK uses subclasses of this exception for an untrusted or expired certificate.
        boolean wrongName = Causes.of(cause).anyMatch(at -> at.getClass() == CertificateException.class);
        if (!wrongName) {
            return ExceptionText.text(cause) + ". Check " + client.nameOf("ssl.truststore.location")
                    + ", and if brokers require a client certificate, " + client.nameOf("ssl.keystore.location") + ".";
        }
        String bootstrapHost = probeMetadata(found).isEmpty()
                ? "both the host in " + client.nameOf("bootstrap.servers") + " and"
                : "not only the bootstrap host, for which it is valid, but also";
        return ExceptionText.text(cause) + ". A broker's certificate must name " + bootstrapHost
                + " the advertised host, which is in the broker's advertised.listeners.";
    }

    /**
     * Returns the cause of a timeout or a lost connection, or the likely causes if the probes find nothing wrong.
     *
     * @param settingsHaveWorked whether the cluster has ever answered a client with the same settings
     */
    String probeAfterTimeout(Throwable cause, List<Found> found, boolean settingsHaveWorked) {
        if (found.isEmpty()) {
            return ExceptionText.text(cause);
        }
        if (found.stream().noneMatch(Found::accepts)) {
            return problems(found);
        }
        if (found.stream().filter(Found::accepts).allMatch(one -> one.listener() == Listener.CLOSES)) {
            return withLogAdvice(
                    "it accepts connections but closes them without a response. A broker may be restarting, a tunnel or"
                            + " proxy may have no broker behind it, or the port may belong to another service, such as ZooKeeper.");
        }
        List<Node> brokers = probeMetadata(found);
        Optional<String> unreachableBroker = probeAdvertisedAddresses(brokers);
        if (unreachableBroker.isPresent()) {
            return unreachableBroker.get();
        }
        return "it accepts connections but did not answer in time (" + ExceptionText.text(cause) + "). "
                + withLogAdvice(likelyCauses(found, brokers, settingsHaveWorked));
    }

    /** Where the probes allow only a guess, Kafka's client has usually logged the real cause. */
    private String withLogAdvice(String guess) {
        return client.logAdvice().isEmpty() ? guess : guess + " " + client.logAdvice();
    }

    private List<Node> probeMetadata(List<Found> found) {
        Optional<Found> first = found.stream().filter(this::answers).findFirst();
        return first.map(Found::address).map(probes.metadata()).orElse(List.of());
    }

    private Optional<String> probeAdvertisedAddresses(List<Node> brokers) {
        for (Node broker : brokers.subList(0, Math.min(brokers.size(), ListenerProbe.MAX_ADDRESSES))) {
            Found one = probes.listeners()
                    .identifyListener(BootstrapAddress.format(broker.host(), broker.port()), client.usesTls());
            if (!answers(one)) {
                return Optional.of("it answers, but broker " + broker.id() + " advertises " + Quoted.line(one.address())
                        + " ("
                        + one.outcome() + "). Check that broker's advertised.listeners, because clients must be able to"
                        + " reach the address from here. The broker may also just be down.");
            }
        }
        return Optional.empty();
    }

    private String likelyCauses(List<Found> found, List<Node> brokers, boolean settingsHaveWorked) {
        if (settingsHaveWorked) {
            return "The same settings have worked before, so a broker may be restarting or overloaded.";
        }
        if (found.stream().noneMatch(this::answers)) {
            return "The broker may be starting, frozen or overloaded, or a tunnel or proxy may have stalled.";
        }
        if (brokers.isEmpty()) {
            return "The security protocol is " + client.securityProtocol() + ". Check that "
                    + client.nameOf("security.protocol")
                    + " matches the listener, and that the brokers' advertised.listeners can be reached from here.";
        }
        return "A broker may be restarting or overloaded, or advertised.listeners may lead to another listener.";
    }

    private boolean answers(Found found) {
        return found.listener() == (client.usesTls() ? Listener.TLS : Listener.PLAINTEXT);
    }

    private static String problems(List<Found> found) {
        return found.stream()
                        .map(one -> (found.size() > 1 ? one.address() + " " : "") + one.problem())
                        .collect(Collectors.joining("; "))
                + (allUnknown(found) ? ". Check the name, and DNS." : ". Check that a broker listens there.");
    }

    /** Returns whether none of the hosts can be resolved. */
    static boolean allUnknown(List<Found> found) {
        return !found.isEmpty() && found.stream().allMatch(one -> one.listener() == Listener.UNKNOWN_HOST);
    }
}
