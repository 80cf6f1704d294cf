/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.core.client.Client;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.util.Optional;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link Client} from the broker's request context. The client's software and port are not in Kafka's public
 * API. They are therefore looked up once, by reflection, in {@code RequestContext}. If a member is missing, as the port
 * is before Kafka 3.8, its label is omitted.
 */
final class RequestClient {
    private static final @Nullable Field INFORMATION = contextField("clientInformation");
    private static final @Nullable Field PORT = contextField("clientPort");
    private static final @Nullable Method SOFTWARE_NAME = informationMethod("softwareName");
    private static final @Nullable Method SOFTWARE_VERSION = informationMethod("softwareVersion");

    private RequestClient() {}

    static Client of(@Nullable AuthorizableRequestContext context) {
        if (context == null) {
            return Client.of(null, null, null);
        }
        Object information = get(INFORMATION, context);
        InetAddress address = context.clientAddress();
        SecurityProtocol protocol = context.securityProtocol();
        return new Client(
                context.clientId(),
                invoke(SOFTWARE_NAME, information),
                invoke(SOFTWARE_VERSION, information),
                address == null ? null : address.getHostAddress(),
                get(PORT, context) instanceof Optional<?> port ? text(port.orElse(null)) : null,
                text(context.principal()),
                context.listenerName(),
                protocol == null ? null : protocol.name);
    }

    private static @Nullable Field contextField(String name) {
        try {
            return Class.forName("org.apache.kafka.common.requests.RequestContext")
                    .getField(name);
        } catch (ReflectiveOperationException | LinkageError missing) {
            return null;
        }
    }

    private static @Nullable Method informationMethod(String name) {
        try {
            return INFORMATION == null ? null : INFORMATION.getType().getMethod(name);
        } catch (ReflectiveOperationException | LinkageError missing) {
            return null;
        }
    }

    private static @Nullable Object get(@Nullable Field field, Object context) {
        try {
            return field != null && field.getDeclaringClass().isInstance(context) ? field.get(context) : null;
        } catch (IllegalAccessException e) {
            return null;
        }
    }

    private static @Nullable String invoke(@Nullable Method method, @Nullable Object information) {
        try {
            return method == null || information == null ? null : text(method.invoke(information));
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    private static @Nullable String text(@Nullable Object value) {
        return value == null ? null : value.toString();
    }
}
