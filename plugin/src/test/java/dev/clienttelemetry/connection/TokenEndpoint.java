/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;

/** An OAuth token endpoint that can reject requests or leave them unanswered. */
final class TokenEndpoint implements AutoCloseable {
    final AtomicInteger issued = new AtomicInteger();
    final List<HttpExchange> unanswered = new CopyOnWriteArrayList<>();
    volatile long lifetimeSeconds = 3600;
    volatile State state = State.HEALTHY;

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    enum State {
        HEALTHY,
        HANGS,
        REJECTS,
        DISCONNECTS
    }

    TokenEndpoint() throws IOException {
        server.createContext("/", exchange -> {
            switch (state) {
                case HEALTHY -> issue(exchange);
                case HANGS -> unanswered.add(exchange);
                case REJECTS ->
                    respond(exchange, 401, "{\"error\":\"invalid_client\",\"error_description\":\"not s3cret\"}");
                case DISCONNECTS -> exchange.close();
            }
        });
        server.start();
    }

    String url() {
        return "http://localhost:" + server.getAddress().getPort() + "/token";
    }

    /** Returns the settings of a client that logs in here, with the handler of Kafka or Strimzi. */
    Map<String, String> login(String handler) {
        return new HashMap<>(Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.oauthbearer.token.endpoint.url",
                url(),
                "sasl.login.callback.handler.class",
                handler.equals("Strimzi")
                        ? JaasClientOauthLoginCallbackHandler.class.getName()
                        : OAuthBearerLoginCallbackHandler.class.getName(),
                "sasl.jaas.config",
                OAuthBearerLoginModule.class.getName() + " required clientId=a clientSecret=s3cret oauth.client.id=a"
                        + " oauth.client.secret=s3cret oauth.read.timeout.seconds=\"3600\""
                        + " oauth.token.endpoint.uri=\"" + url() + "\";"));
    }

    private void issue(HttpExchange exchange) throws IOException {
        long now = Instant.now().getEpochSecond();
        String token = base64("{\"alg\":\"RS256\"}") + "."
                + base64("{\"sub\":\"a\",\"iat\":" + now + ",\"exp\":" + (now + lifetimeSeconds) + "}") + "."
                + base64("signature");
        respond(exchange, 200, "{\"access_token\":\"" + token + "\",\"expires_in\":" + lifetimeSeconds + "}");
        issued.incrementAndGet();
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
