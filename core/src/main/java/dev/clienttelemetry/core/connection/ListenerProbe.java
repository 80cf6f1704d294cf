/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the addresses of {@code bootstrap.servers} to find out what is listening there. Kafka's clients
 * report only a timeout if a connection is refused or if the listener has a different security protocol. Thread-safe.
 */
public final class ListenerProbe {
    static final int MAX_ADDRESSES = 3;
    /** The operating system accepts a connection even for a busy server, so only a host that is down takes longer. */
    private static final long MAX_CONNECT_MS = 1_000;
    /**
     * A TLS record begins with its type, here an alert or a handshake message, followed by the major version, which is
     * always 3.
     */
    private static final byte TLS_ALERT = 0x15;

    private static final byte TLS_HANDSHAKE = 0x16;
    private static final byte TLS_MAJOR = 3;

    /** Two line breaks, because some HTTP servers respond only after the end of a request's head. */
    private static final int CORRELATION_ID = 0x0d0a0d0a;

    private final Duration timeout;

    /** What is listening at an address. */
    enum Listener {
        /** The listener responds with TLS. */
        TLS,
        /** The response begins like that of a broker without TLS, with a length of less than 16 MiB. */
        PLAINTEXT,
        /** The listener responds with another protocol, such as HTTP. */
        NOT_KAFKA,
        /** The listener accepts the connection, but closes it without a response. */
        CLOSES,
        /** The listener accepts the connection and sends nothing. */
        SILENT,
        /** Nothing accepts the connection. */
        NONE,
        /** The host's name cannot be resolved. */
        UNKNOWN_HOST
    }

    /**
     * The result for one address.
     *
     * @param address the address as it was configured
     * @param listener what listens there
     * @param problem why there is no connection; empty if there is one
     */
    record Found(String address, Listener listener, String problem) {
        boolean accepts() {
            return problem.isEmpty();
        }

        String outcome() {
            return switch (listener) {
                case NONE, UNKNOWN_HOST -> problem;
                case CLOSES -> "connection closed without a response";
                case SILENT -> "connected, but no response";
                case TLS, PLAINTEXT, NOT_KAFKA -> "it responds with another protocol";
            };
        }
    }

    /**
     * Creates a probe.
     *
     * @param timeout how long to wait at each address for a response. The wait for the connection is the same,
     *     but at most a second
     */
    public ListenerProbe(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Returns the first address without a port from 1 to 65535, or null if all have one.
     *
     * @param bootstrapServers addresses separated by commas
     */
    public static @Nullable String addressWithoutPort(String bootstrapServers) {
        List<String> addresses = addresses(bootstrapServers);
        return addresses.isEmpty()
                ? bootstrapServers
                : addresses.stream()
                        .filter(address -> !hasPort(address))
                        .findFirst()
                        .orElse(null);
    }

    /**
     * Returns whether any address responds like a broker without TLS.
     *
     * @param bootstrapServers addresses separated by commas
     */
    public boolean findsPlaintextBroker(String bootstrapServers) {
        return askInPlaintext(bootstrapServers).anyMatch(found -> found.listener() == Listener.PLAINTEXT);
    }

    /** Lazily sends a client's first request to each address, because a client may choose any of them. */
    Stream<Found> askInPlaintext(String bootstrapServers) {
        return addresses(bootstrapServers).stream()
                .filter(ListenerProbe::hasPort)
                .map(address -> connectAndSend(address, apiVersionsRequest()));
    }

    /**
     * Checks whether any address accepts connections. It closes each connection without sending anything, so that no
     * broker logs it.
     *
     * @param bootstrapServers addresses separated by commas
     * @return why none of them accepts a connection; null if one does, and also if no host can be resolved, which
     *     Kafka's client reports itself
     */
    public @Nullable String refusal(String bootstrapServers) {
        List<String> refused = new ArrayList<>();
        for (String address : addresses(bootstrapServers)) {
            Found found = hasPort(address) ? connectAndSend(address, new byte[0]) : null;
            if (found != null && found.accepts()) {
                return null;
            }
            if (found != null && found.listener() == Listener.NONE) {
                refused.add(address + ": " + found.problem());
            }
        }
        return refused.isEmpty() ? null : String.join("; ", refused);
    }

    /** Finds out what is listening at the first addresses. Addresses without a port are skipped. */
    List<Found> identifyListeners(String bootstrapServers, boolean tls) {
        return addresses(bootstrapServers).stream()
                .filter(ListenerProbe::hasPort)
                .limit(MAX_ADDRESSES)
                .map(address -> identifyListener(address, tls))
                .toList();
    }

    /**
     * Greets one address as a client with or without TLS would. If the listener closes the connection, it tries the other
     * protocol, because a broker without TLS closes a handshake just as a tunnel without a backend does.
     */
    Found identifyListener(String address, boolean tls) {
        if (!hasPort(address)) {
            return new Found(address, Listener.UNKNOWN_HOST, "invalid address");
        }
        Found found = connectAndSend(address, tls ? clientHello(address) : apiVersionsRequest());
        if (found.listener() != Listener.CLOSES) {
            return found;
        }
        if (!tls) {
            return connectAndSend(address, clientHello(address));
        }
        // An ingress that routes TLS by SNI sends plaintext to its default server, whose response says nothing about
        // the broker.
        Found inPlaintext = connectAndSend(address, apiVersionsRequest());
        return inPlaintext.listener() == Listener.PLAINTEXT ? inPlaintext : found;
    }

    private Found connectAndSend(String address, byte[] greeting) {
        String host = Objects.requireNonNull(BootstrapAddress.host(address));
        try (Socket socket = connected(host, port(address))) {
            socket.setSoTimeout((int) timeout.toMillis());
            return new Found(address, greeting.length == 0 ? Listener.SILENT : answer(socket, greeting), "");
        } catch (UnknownHostException e) {
            return new Found(address, Listener.UNKNOWN_HOST, "unknown host");
        } catch (IOException e) {
            return new Found(address, Listener.NONE, problem(e));
        }
    }

    private Socket connected(String host, int port) throws IOException {
        IOException last = null;
        for (InetAddress ip : InetAddress.getAllByName(host)) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(ip, port), (int) Math.min(timeout.toMillis(), MAX_CONNECT_MS));
                return socket;
            } catch (IOException e) {
                socket.close();
                last = e;
            }
        }
        throw last == null ? new UnknownHostException(host) : last;
    }

    /** Lower-cases the first letter of the JDK's message, such as "Connection refused" or "No route to host". */
    private static String problem(Exception e) {
        String message = e.getMessage();
        return message == null || message.isEmpty()
                ? e.getClass().getSimpleName()
                : Character.toLowerCase(message.charAt(0)) + message.substring(1);
    }

    private static Listener answer(Socket socket, byte[] greeting) {
        try {
            socket.getOutputStream().write(greeting);
            byte[] begin = socket.getInputStream().readNBytes(2);
            if (begin.length < 2) {
                return Listener.CLOSES;
            }
            if ((begin[0] == TLS_ALERT || begin[0] == TLS_HANDSHAKE) && begin[1] == TLS_MAJOR) {
                return Listener.TLS;
            }
            return begin[0] == 0 ? Listener.PLAINTEXT : Listener.NOT_KAFKA;
        } catch (SocketTimeoutException e) {
            return Listener.SILENT;
        } catch (IOException e) {
            // A broker without TLS interprets the bytes as a request that is far too large, and closes the connection.
            return Listener.CLOSES;
        }
    }

    private static List<String> addresses(String bootstrapServers) {
        return List.of(bootstrapServers.trim().split("\\s*,\\s*"));
    }

    private static boolean hasPort(String address) {
        return BootstrapAddress.host(address) != null && port(address) != 0;
    }

    private static int port(String address) {
        try {
            Integer port = BootstrapAddress.port(address);
            return port == null || port < 1 || port > 65_535 ? 0 : port;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /**
     * Returns version 0 of the request that every client sends first: length, API key, version, correlation id and
     * client id.
     */
    private static byte[] apiVersionsRequest() {
        byte[] clientId = "client-metrics".getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(14 + clientId.length)
                .putInt(10 + clientId.length)
                .putShort(ApiKeys.API_VERSIONS.id)
                .putShort((short) 0)
                .putInt(CORRELATION_ID)
                .putShort((short) clientId.length)
                .put(clientId)
                .array();
    }

    private static byte[] clientHello(String address) {
        try {
            SSLEngine engine = SSLContext.getDefault().createSSLEngine(BootstrapAddress.host(address), port(address));
            engine.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), hello);
            return Arrays.copyOf(hello.array(), hello.position());
        } catch (NoSuchAlgorithmException | SSLException e) {
            throw new IllegalStateException("This JVM does not support TLS", e);
        }
    }
}
