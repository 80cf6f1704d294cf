/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Finds free ports on the loopback interface, and returns each port only once. The ports lie below the ephemeral range,
 * so that no outgoing connection takes one before its server starts. Thread-safe.
 *
 * <p>Two clusters that are created at the same time never get the same port, even in different processes. Each process
 * reserves blocks of ports by binding a socket to the first port of each block, which the operating system releases
 * when the process exits.
 */
public final class FreePorts {
    private static final int LOWEST = 15_000;
    private static final int HIGHEST = 32_000;
    private static final int BLOCK = 100;

    /** The sockets that reserve this process' blocks. Ports are handed out from the last block. */
    private static final List<ServerSocket> OWN_BLOCKS = new ArrayList<>();

    private static int last;

    private FreePorts() {}

    /**
     * Returns a free port that has not been given to any process that is still running.
     *
     * @throws IOException if none is found
     */
    public static synchronized int next() throws IOException {
        while (true) {
            if (OWN_BLOCKS.isEmpty() || (last + 1) % BLOCK == 0) {
                ServerSocket sign = nextBlock();
                OWN_BLOCKS.add(sign);
                last = sign.getLocalPort();
            }
            last++;
            try (ServerSocket free = bound(last)) {
                return free.getLocalPort();
            } catch (IOException e) {
                // An unrelated server is using this port, so try the next one.
            }
        }
    }

    private static ServerSocket nextBlock() throws IOException {
        int blocks = (HIGHEST - LOWEST) / BLOCK;
        int start = new Random().nextInt(blocks);
        IOException taken = null;
        for (int i = 0; i < blocks; i++) {
            try {
                return bound(LOWEST + (start + i) % blocks * BLOCK);
            } catch (IOException e) {
                taken = e;
            }
        }
        throw new IOException("no free ports between " + LOWEST + " and " + HIGHEST, taken);
    }

    private static ServerSocket bound(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
