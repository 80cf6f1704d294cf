/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.backend;

import dev.clienttelemetry.testing.broker.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/** An nginx process in front of an OTLP receiver. It serves both protocols on one port. */
public final class Nginx implements AutoCloseable {
    /** Reports errors as NGINX Gateway Fabric and F5's NGINX Ingress Controller do on a gRPC route. */
    public static final String GRPC_ERROR_PAGES =
            errorPage(502, 204, 14, "unavailable") + errorPage(413, 204, 8, "resource exhausted");

    /** Imitates the responses of Envoy with a buffering filter. */
    public static final String ENVOY_ERROR_PAGES =
            errorPage(502, 200, 14, "no healthy upstream") + errorPage(413, 200, 2, "Payload Too Large");

    private static final String CONFIGURATION = """
            daemon off;
            master_process off;
            # This applies only if the tests run as root. The default group may not exist.
            user root;
            pid nginx.pid;
            error_log stderr;
            events {}
            http {
                access_log off;
                client_body_temp_path temp;
                proxy_temp_path temp;
                fastcgi_temp_path temp;
                scgi_temp_path temp;
                uwsgi_temp_path temp;
                server {
                    listen 127.0.0.1:%d;
                    http2 on;
                    location / { grpc_pass 127.0.0.1:%d; }
                    location /v1/ { proxy_pass http://127.0.0.1:%d; }
                    %s
                }
            }
            """;

    private final BackendProcess process;
    private final int port;

    private Nginx(BackendProcess process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Returns the path of the binary from the environment, or null. nginx reserves the variable {@code NGINX} for itself. */
    public static Path binary() {
        return BackendProcess.pathIn("NGINX_BINARY");
    }

    /**
     * Starts nginx in front of a receiver's two ports, which need not be open yet.
     *
     * @param directives further directives for the {@code server} block
     */
    public static Nginx start(Path directory, int grpcPort, int httpPort, String directives) throws IOException {
        int port = FreePorts.next();
        Files.writeString(
                directory.resolve("nginx.conf"), CONFIGURATION.formatted(port, grpcPort, httpPort, directives));
        BackendProcess process = new BackendProcess(
                directory.resolve("nginx.log"),
                binary().toString(),
                "-p",
                directory.toString(),
                "-c",
                "nginx.conf",
                "-e",
                "stderr");
        process.awaitReady(() -> {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return true;
        });
        return new Nginx(process, port);
    }

    private static String errorPage(int error, int status, int grpcStatus, String grpcMessage) {
        return """
                error_page %1$d = @error%1$d;
                location @error%1$d { add_header grpc-status %3$d; add_header grpc-message "%4$s"; return %2$d; }
                """.formatted(error, status, grpcStatus, grpcMessage);
    }

    /** Returns the value for {@code otel.exporter.otlp.endpoint}. */
    public String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /** Returns whether nginx has failed a request because the receiver was down. */
    public boolean hasMissedUpstream() throws IOException {
        return process.log().contains("while connecting to upstream");
    }

    /** Returns whether nginx has rejected a request as too large. */
    public boolean hasRejectedLargeRequest() throws IOException {
        return process.log().contains("too large body");
    }

    @Override
    public void close() {
        process.close();
    }
}
