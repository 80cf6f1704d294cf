/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A port that gives one response to the first request of each connection, and then closes it. Thread-safe. */
public final class CannedListener implements AutoCloseable {
    private static final int MAX_REQUEST_BYTES = 4096;
    private static final byte TLS_HANDSHAKE = 0x16;

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Response response;
    private volatile boolean closesHandshakes;

    /** What a client finds at a port. */
    public enum Response {
        /** A TLS listener's response to plaintext, which Kafka's client reads as a length of 352 MB. */
        TLS_ALERT("\025\3\3\0\2\2P"),
        /** Kafka's client reads this response as a length of 1.2 GB. */
        HTTP("HTTP/1.1 400 Bad Request\r\n\r\n"),
        /** The length with which a broker's response begins. */
        KAFKA("\0\0\1\0"),
        /** No response, as from a proxy whose cluster is down. */
        NONE("");

        private final String bytes;

        Response(String bytes) {
            this.bytes = bytes;
        }
    }

    /** Starts listening on a free port. */
    public CannedListener(Response response) throws IOException {
        this.response = response;
        Thread thread = new Thread(this::serve, "canned-listener");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns {@code host:port}. */
    public String address() {
        return "localhost:" + server.getLocalPort();
    }

    /** Changes the response to later requests. */
    public void respondWith(Response next) {
        response = next;
    }

    /** Closes later connections without a response if they begin with a TLS handshake. */
    public void closeHandshakes() {
        closesHandshakes = true;
    }

    /** Returns how many requests have contained a text, such as a client id. */
    public long requests(String containing) {
        return requests.stream().filter(request -> request.contains(containing)).count();
    }

    private void serve() {
        byte[] request = new byte[MAX_REQUEST_BYTES];
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                int length = socket.getInputStream().read(request);
                if (length > 0) {
                    requests.add(new String(request, 0, length, StandardCharsets.ISO_8859_1));
                    Response next = closesHandshakes && request[0] == TLS_HANDSHAKE ? Response.NONE : response;
                    socket.getOutputStream().write(next.bytes.getBytes(StandardCharsets.ISO_8859_1));
                }
            } catch (IOException e) {
                // The client has gone, or the listener has been closed.
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
