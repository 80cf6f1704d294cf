/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.proxy;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * Makes a cluster look like an older one, or like a hosted service, by advertising fewer APIs and lower versions than its brokers
 * do. It listens on one port for each broker, and replaces the brokers' ports in the responses, so that clients cannot bypass it.
 * It supports only PLAINTEXT listeners on this machine. Thread-safe.
 */
public final class ApiVersionsProxy implements AutoCloseable {
    /** The highest version of an API that the cluster lacks. */
    public static final int MISSING = -1;

    private static final Set<ApiKeys> REWRITTEN =
            Set.of(ApiKeys.API_VERSIONS, ApiKeys.METADATA, ApiKeys.FIND_COORDINATOR, ApiKeys.DESCRIBE_CLUSTER);

    private final String brokers;
    private final Map<ApiKeys, Integer> maxVersions;
    private final Map<Integer, Integer> proxyPorts = new HashMap<>();
    private final Set<ApiKeys> requested = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Closeable> sockets = new ArrayList<>();
    private boolean closed;
    private volatile boolean silent;

    /**
     * Starts a proxy.
     *
     * @param brokers the {@code host:port} of every broker, separated by commas
     * @param maxVersions the highest version to advertise for an API, or {@link #MISSING}. Other APIs are advertised unchanged
     */
    public ApiVersionsProxy(String brokers, Map<ApiKeys, Integer> maxVersions) throws IOException {
        this.brokers = brokers;
        this.maxVersions = Map.copyOf(maxVersions);
        Map<Integer, ServerSocket> servers = new HashMap<>();
        for (String broker : brokers.split(",")) {
            ServerSocket server = closeLater(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
            servers.put(port(broker), server);
            proxyPorts.put(port(broker), server.getLocalPort());
        }
        servers.forEach((brokerPort, server) -> start(() -> accept(server, brokerPort)));
    }

    /** Returns {@code bootstrap.servers} for clients of the proxy. */
    public String bootstrapServers() {
        return Stream.of(brokers.split(","))
                .map(broker -> "localhost:" + proxyPort(port(broker)))
                .collect(Collectors.joining(","));
    }

    /** Returns the APIs that clients have called so far. */
    public Set<ApiKeys> requestedApis() {
        return Set.copyOf(requested);
    }

    /** Closes all connections. New ones are accepted but never answered, as by a broker that is starting. */
    public synchronized void silence() throws IOException {
        silent = true;
        for (Closeable socket : sockets) {
            if (socket instanceof Socket) {
                socket.close();
            }
        }
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private int proxyPort(int brokerPort) {
        return proxyPorts.getOrDefault(brokerPort, brokerPort);
    }

    private void accept(ServerSocket server, int brokerPort) throws IOException {
        while (!server.isClosed()) {
            Socket client = closeLater(server.accept());
            if (!silent) {
                start(() -> relay(client, brokerPort));
            }
        }
    }

    private void relay(Socket client, int brokerPort) throws IOException {
        Map<Integer, RequestHeader> toRewrite = new ConcurrentHashMap<>();
        try (client;
                Socket broker = closeLater(new Socket(InetAddress.getLoopbackAddress(), brokerPort))) {
            client.setTcpNoDelay(true);
            broker.setTcpNoDelay(true);
            start(() -> forwardRequests(client, broker, toRewrite));
            while (!broker.isClosed()) {
                ByteBuffer response = read(broker);
                RequestHeader request = toRewrite.remove(response.getInt(0));
                write(client, request == null ? response : rewrite(response, request));
            }
        }
    }

    private void forwardRequests(Socket client, Socket broker, Map<Integer, RequestHeader> toRewrite)
            throws IOException {
        try (broker) {
            while (!client.isClosed()) {
                ByteBuffer request = read(client);
                RequestHeader header = RequestHeader.parse(request.duplicate());
                requested.add(header.apiKey());
                if (REWRITTEN.contains(header.apiKey())) {
                    toRewrite.put(header.correlationId(), header);
                }
                write(broker, request);
            }
        }
    }

    private ByteBuffer rewrite(ByteBuffer response, RequestHeader request) {
        ApiMessage body = AbstractResponse.parseResponse(response, request).data();
        short version = request.apiVersion();
        if (body instanceof ApiVersionsResponseData versions) {
            limit(versions);
            if (version > maxVersion(ApiKeys.API_VERSIONS.id)) {
                versions.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
            }
            // A broker rejects a version that it does not know in the format of version 0, and the client asks again.
            if (versions.errorCode() == Errors.UNSUPPORTED_VERSION.code()) {
                body = new ApiVersionsResponseData()
                        .setErrorCode(versions.errorCode())
                        .setApiKeys(versions.apiKeys());
                version = 0;
            }
        } else if (body instanceof MetadataResponseData metadata) {
            metadata.brokers().forEach(broker -> broker.setPort(proxyPort(broker.port())));
        } else if (body instanceof DescribeClusterResponseData cluster) {
            cluster.brokers().forEach(broker -> broker.setPort(proxyPort(broker.port())));
        } else if (body instanceof FindCoordinatorResponseData found) {
            found.setPort(proxyPort(found.port()));
            found.coordinators().forEach(broker -> broker.setPort(proxyPort(broker.port())));
        }
        ResponseHeader header = request.toResponseHeader();
        return RequestUtils.serialize(header.data(), header.headerVersion(), body, version);
    }

    private void limit(ApiVersionsResponseData versions) {
        for (ApiVersion api : List.copyOf(versions.apiKeys())) {
            int maxVersion = Math.min(api.maxVersion(), maxVersion(api.apiKey()));
            if (maxVersion < api.minVersion()) {
                versions.apiKeys().remove(api);
            } else {
                api.setMaxVersion((short) maxVersion);
            }
        }
    }

    private int maxVersion(short apiKey) {
        return maxVersions.getOrDefault(ApiKeys.forId(apiKey), Integer.MAX_VALUE);
    }

    private static ByteBuffer read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] message = new byte[in.readInt()];
        in.readFully(message);
        return ByteBuffer.wrap(message);
    }

    private static void write(Socket socket, ByteBuffer message) throws IOException {
        ByteBuffer framed = ByteBuffer.allocate(Integer.BYTES + message.remaining());
        socket.getOutputStream()
                .write(framed.putInt(message.remaining()).put(message).array());
    }

    private interface SocketLoop {
        void run() throws IOException;
    }

    private synchronized void start(SocketLoop loop) {
        if (closed) {
            return;
        }
        threads.execute(() -> {
            try {
                loop.run();
            } catch (IOException e) {
                // One side has closed its socket, which is how every loop ends.
            }
        });
    }

    private synchronized <T extends Closeable> T closeLater(T socket) throws IOException {
        if (closed) {
            socket.close();
        }
        sockets.add(socket);
        return socket;
    }

    @Override
    public synchronized void close() {
        closed = true;
        threads.shutdown();
        for (Closeable socket : sockets) {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
