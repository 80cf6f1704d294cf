/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Forwards connections to a broker and delays all of its responses. */
final class DelayingRelay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService readers = Executors.newCachedThreadPool();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();

    DelayingRelay(int brokerPort, Duration delay) throws IOException {
        readers.submit(() -> {
            while (true) {
                Socket client = server.accept();
                readers.submit(() -> relay(client, brokerPort, delay));
            }
        });
    }

    int port() {
        return server.getLocalPort();
    }

    private Void relay(Socket client, int brokerPort, Duration delay) throws IOException {
        try (client;
                Socket broker = new Socket(server.getInetAddress(), brokerPort)) {
            client.setTcpNoDelay(true);
            broker.setTcpNoDelay(true);
            readers.submit(() -> {
                try (broker) {
                    return client.getInputStream().transferTo(broker.getOutputStream());
                }
            });
            byte[] buffer = new byte[65_536];
            InputStream responses = broker.getInputStream();
            for (int length = responses.read(buffer); length >= 0; length = responses.read(buffer)) {
                byte[] bytes = Arrays.copyOf(buffer, length);
                writer.schedule(
                        () -> {
                            client.getOutputStream().write(bytes);
                            return null;
                        },
                        delay.toMillis(),
                        TimeUnit.MILLISECONDS);
            }
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        readers.shutdownNow();
        writer.shutdownNow();
    }
}
