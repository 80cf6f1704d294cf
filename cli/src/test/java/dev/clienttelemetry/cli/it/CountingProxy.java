/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards plaintext connections to a broker, and counts the bytes of each client id in both directions. Thread-safe. */
final class CountingProxy implements AutoCloseable {
    /** A request starts with its size, API key, API version and correlation id. The length of the client id follows. */
    private static final int CLIENT_ID_OFFSET = 14;

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Long> sent = new ConcurrentHashMap<>();
    private final Map<String, Long> received = new ConcurrentHashMap<>();

    CountingProxy(int brokerPort) throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket client = server.accept();
                threads.submit(() -> relay(client, brokerPort));
            }
        });
    }

    int port() {
        return server.getLocalPort();
    }

    /** Returns the bytes that clients have sent to the broker, by client id. */
    Map<String, Long> sent() {
        return Map.copyOf(sent);
    }

    /** Returns the bytes that clients have received from the broker, by client id. */
    Map<String, Long> received() {
        return Map.copyOf(received);
    }

    private Void relay(Socket client, int brokerPort) throws IOException {
        try (client;
                Socket broker = new Socket(server.getInetAddress(), brokerPort)) {
            client.setTcpNoDelay(true);
            broker.setTcpNoDelay(true);
            byte[] header = client.getInputStream().readNBytes(CLIENT_ID_OFFSET);
            byte[] id =
                    client.getInputStream().readNBytes(ByteBuffer.wrap(header).getShort(CLIENT_ID_OFFSET - 2));
            String clientId = new String(id, StandardCharsets.UTF_8);
            broker.getOutputStream().write(header);
            broker.getOutputStream().write(id);
            sent.merge(clientId, (long) header.length + id.length, Long::sum);
            threads.submit(() -> copy(client, broker, clientId, sent));
            return copy(broker, client, clientId, received);
        }
    }

    private static Void copy(Socket from, Socket to, String clientId, Map<String, Long> counts) throws IOException {
        try (to) {
            byte[] buffer = new byte[65_536];
            InputStream in = from.getInputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                to.getOutputStream().write(buffer, 0, length);
                counts.merge(clientId, (long) length, Long::sum);
            }
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
