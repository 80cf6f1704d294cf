/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A TCP relay that can discard all traffic without closing the connections, as a network does when the peer has
 * disappeared.
 */
final class SilentRelay implements AutoCloseable {
    private final RawServer server;
    private final AtomicInteger closed = new AtomicInteger();
    private volatile int silentUpTo;

    SilentRelay(int port) throws IOException {
        this.server = new RawServer(client -> {
            int number = connections();
            try (Socket target = new Socket(InetAddress.getLoopbackAddress(), port)) {
                CountDownLatch over = new CountDownLatch(1);
                Thread back = new Thread(() -> pump(target, client, number, over));
                back.setDaemon(true);
                back.start();
                pump(client, target, number, over);
                over.await();
                closed.incrementAndGet();
            }
        });
    }

    private void pump(Socket from, Socket to, int number, CountDownLatch over) {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] bytes = new byte[8192];
            for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
                if (number > silentUpTo) {
                    out.write(bytes, 0, read);
                }
            }
        } catch (IOException e) {
            // The connection has been closed.
        } finally {
            over.countDown();
        }
    }

    /** Discards all further traffic on the existing connections. New connections still work. */
    void fallSilent() {
        silentUpTo = connections();
    }

    int connections() {
        return server.connections();
    }

    int closedConnections() {
        return closed.get();
    }

    int port() {
        return server.endpoint().getPort();
    }

    String endpoint() {
        return server.endpoint().toString();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
