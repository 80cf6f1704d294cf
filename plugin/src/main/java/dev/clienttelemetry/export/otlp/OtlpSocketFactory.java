/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import okio.AsyncTimeout;
import org.jspecify.annotations.Nullable;

/**
 * Creates sockets that differ from OkHttp's default sockets in three ways. Thread-safe.
 *
 * <ul>
 *   <li>Nagle's algorithm is disabled, because it makes a request of more than one segment wait about 40 ms for the
 *       peer's delayed acknowledgement.
 *   <li>A socket is closed if a single write takes longer than the request timeout. On an HTTP/2 connection, a write to
 *       a backend that has stopped reading would otherwise block all requests, despite their timeouts, until TCP gives
 *       up after about 15 minutes.
 *   <li>All sockets can be closed at once, because cancelling a call does not interrupt its write.
 * </ul>
 */
final class OtlpSocketFactory extends SocketFactory {
    private final long writeTimeoutNanos;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    /**
     * The local port of the last socket that timed out. The socket is identified by its port, because OkHttp only
     * exposes the TLS socket that wraps it.
     */
    volatile int timedOutPort;

    OtlpSocketFactory(Duration writeTimeout) {
        this.writeTimeoutNanos = writeTimeout.toNanos();
    }

    @Override
    public Socket createSocket() throws IOException {
        Socket socket = new BoundedSocket();
        open.add(socket);
        socket.setTcpNoDelay(true);
        return socket;
    }

    /** Closes all sockets that are open. */
    void closeAll() {
        open.forEach(OtlpSocketFactory::closeNow);
    }

    private static void closeNow(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is not used any more.
            return;
        }
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return createSocket(InetAddress.getByName(host), port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return createSocket(InetAddress.getByName(host), port, localHost, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return createSocket(host, port, null, 0);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, @Nullable InetAddress localHost, int localPort)
            throws IOException {
        Socket socket = createSocket();
        boolean connected = false;
        try {
            socket.bind(new InetSocketAddress(localHost, localPort));
            socket.connect(new InetSocketAddress(host, port));
            connected = true;
            return socket;
        } finally {
            if (!connected) {
                socket.close();
            }
        }
    }

    private final class BoundedSocket extends Socket {
        @Override
        public synchronized void close() throws IOException {
            open.remove(this);
            super.close();
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            OutputStream out = super.getOutputStream();
            return new OutputStream() {
                @Override
                public void write(int b) throws IOException {
                    write(new byte[] {(byte) b}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    BoundedSocket.this.write(out, bytes, offset, length);
                }

                @Override
                public void close() throws IOException {
                    out.close();
                }
            };
        }

        private void write(OutputStream out, byte[] bytes, int offset, int length) throws IOException {
            AsyncTimeout timeout = new AsyncTimeout() {
                @Override
                protected void timedOut() {
                    // Set this first, because the other requests on this socket fail as soon as it is closed.
                    timedOutPort = getLocalPort();
                    closeNow(BoundedSocket.this);
                }
            };
            timeout.timeout(writeTimeoutNanos, TimeUnit.NANOSECONDS);
            IOException failure = null;
            boolean timedOut;
            timeout.enter();
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                failure = e;
            } finally {
                timedOut = timeout.exit();
            }
            if (timedOut) {
                throw new SocketTimeoutException("the endpoint did not read the request for "
                        + TimeUnit.NANOSECONDS.toMillis(writeTimeoutNanos) + " ms");
            }
            if (failure != null) {
                throw failure;
            }
        }
    }
}
