/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;

/** Simulates an OAuth server that issues signed tokens to the client {@code ops} with the right secret. */
final class TokenEndpoint implements AutoCloseable {
    private final KeyPair keys;
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private volatile boolean available = true;

    TokenEndpoint(String secret) throws IOException, GeneralSecurityException {
        keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        String credentials = "Basic " + Base64.getEncoder().encodeToString(("ops:" + secret).getBytes(UTF_8));
        byte[] body = ("{\"access_token\":\"" + token() + "\"}").getBytes(UTF_8);
        server.createContext("/token", exchange -> {
            if (!available) {
                exchange.sendResponseHeaders(503, -1);
                exchange.close();
                return;
            }
            boolean known = credentials.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(known ? 200 : 401, 0);
            exchange.getResponseBody().write(known ? body : new byte[0]);
            exchange.close();
        });
        server.start();
    }

    /** Sets whether the endpoint works, or answers every request with status 503. */
    void setAvailable(boolean available) {
        this.available = available;
    }

    String url() {
        return "http://localhost:" + server.getAddress().getPort() + "/token";
    }

    /** Returns the public key as a JSON Web Key Set. */
    String keySet() {
        byte[] modulus = ((RSAPublicKey) keys.getPublic()).getModulus().toByteArray();
        return """
                {"keys": [{"kty": "RSA", "kid": "one", "e": "AQAB", "n": "%s"}]}""".formatted(encode(modulus));
    }

    private String token() throws GeneralSecurityException {
        long now = Instant.now().getEpochSecond();
        String claims = """
                {"sub": "ops", "aud": "kafka", "iss": "test", "iat": %d, "exp": %d}""".formatted(now, now + 3600);
        String content =
                encode("{\"alg\":\"RS256\",\"kid\":\"one\"}".getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(content.getBytes(UTF_8));
        return content + "." + encode(signature.sign());
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
