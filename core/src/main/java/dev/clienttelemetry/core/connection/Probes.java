/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which a program can find out more about a failure than Kafka's client reports. Each may block, and must be
 * thread-safe.
 *
 * @param listeners finds out what is listening at an address
 * @param metadata returns the brokers that a bootstrap address lists, or none if that fails
 * @param kerberos tries out the credentials; null unless the client uses Kerberos
 * @param handshake returns the cause and the remedy of a failed TLS handshake without a final period, if it knows them
 */
public record Probes(
        ListenerProbe listeners,
        Function<String, List<Node>> metadata,
        @Nullable KerberosProbe kerberos,
        Function<Throwable, Optional<String>> handshake) {
    /** Returns probes that only connect to the bootstrap addresses. */
    public static Probes of(ListenerProbe listeners) {
        return new Probes(listeners, address -> List.of(), null, failure -> Optional.empty());
    }

    public Probes withMetadata(Function<String, List<Node>> probe) {
        return new Probes(listeners, probe, kerberos, handshake);
    }

    public Probes withKerberos(@Nullable KerberosProbe probe) {
        return new Probes(listeners, metadata, probe, handshake);
    }

    public Probes withHandshake(Function<Throwable, Optional<String>> probe) {
        return new Probes(listeners, metadata, kerberos, probe);
    }
}
