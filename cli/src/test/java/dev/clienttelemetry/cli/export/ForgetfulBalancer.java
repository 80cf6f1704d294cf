/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards TCP connections like a load balancer, and can forget them without telling either side. */
final class ForgetfulBalancer implements AutoCloseable {
    private static final int BUFFER_BYTES = 16_384;

    private final ServerSocket server = new ServerSocket();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Flow> flows = new CopyOnWriteArrayList<>();
    private volatile int forgotten;

    private record Flow(Socket client, Socket backend) {}

    ForgetfulBalancer(int backendPort) throws IOException {
        server.setReceiveBufferSize(BUFFER_BYTES);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        threads.submit(() -> {
            while (true) {
                Flow flow = new Flow(server.accept(), new Socket(server.getInetAddress(), backendPort));
                int index = flows.size();
                flows.add(flow);
                threads.submit(() -> forward(index, flow.client(), flow.backend()));
                threads.submit(() -> forward(index, flow.backend(), flow.client()));
            }
        });
    }

    private Void forward(int index, Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        InputStream in = from.getInputStream();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int length = in.read(buffer); length >= 0 && index >= forgotten; length = in.read(buffer)) {
            to.getOutputStream().write(buffer, 0, length);
        }
        return null;
    }

    int port() {
        return server.getLocalPort();
    }

    /** Returns the number of connections that have been accepted. */
    int connections() {
        return flows.size();
    }

    /** Stops reading from the existing connections, which stay open. New connections work. */
    void forget() {
        forgotten = flows.size();
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
        for (Flow flow : flows) {
            flow.client().close();
            flow.backend().close();
        }
    }
}
