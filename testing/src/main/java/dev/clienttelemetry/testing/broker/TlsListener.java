/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** A port that requires a client certificate, and closes each connection after the TLS handshake. Thread-safe. */
public final class TlsListener implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicInteger handshakes = new AtomicInteger();
    private final SSLContext context;

    /** Starts listening on a free port. */
    public TlsListener(SSLContext context) throws IOException {
        this.context = context;
        Thread thread = new Thread(this::serve, "tls-listener");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns {@code host:port}. */
    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Returns how many handshakes have succeeded. */
    public int handshakes() {
        return handshakes.get();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                handshake(socket);
            } catch (IOException e) {
                // The client has gone, or the listener has been closed.
            }
        }
    }

    private void handshake(Socket socket) throws IOException {
        SSLSocket secured = (SSLSocket) context.getSocketFactory().createSocket(socket, null, false);
        secured.setNeedClientAuth(true);
        try {
            secured.startHandshake();
            handshakes.incrementAndGet();
        } catch (SSLException rejected) {
            // Closing a socket with unread bytes could discard the alert.
            socket.getInputStream().readAllBytes();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
