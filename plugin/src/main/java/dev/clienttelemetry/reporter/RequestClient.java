/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.core.client.Client;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.InetAddress;
import java.util.Optional;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/**
 * Reads a {@link Client} from the request context that the host passes. A fact that the context does not provide is
 * null. The only state is the result of one lookup for each class of context.
 *
 * <p>The client's software and port are not in Kafka's public API. They are public fields of the class that the broker
 * passes ({@code RequestContext}; the port since 3.8). They are looked up by name; if a field is missing, its fact is
 * null.
 */
final class RequestClient {
    private static final ClassValue<Fields> FIELDS = new ClassValue<>() {
        @Override
        protected Fields computeValue(Class<?> contextClass) {
            return Fields.of(contextClass);
        }
    };

    private static final String BROKERS_CONTEXT = "org.apache.kafka.common.requests.RequestContext";

    private RequestClient() {}

    /** Looks up the fields of the broker's context, so that no request thread does it. */
    static void prepare() {
        try {
            FIELDS.get(Class.forName(BROKERS_CONTEXT, true, RequestClient.class.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError anotherHost) {
            // Its context is looked up with the first push.
        }
    }

    /**
     * Returns the client of a request.
     *
     * @param context the context that the host passes, may be null
     * @param known the client of the same instance's last push, or null
     * @return {@code known} if nothing has changed
     */
    static Client of(AuthorizableRequestContext context, Client known) {
        if (context == null) {
            return known == null ? new Client(null, null, null, null, null, null, null, null) : known;
        }
        Fields fields = FIELDS.get(context.getClass());
        Object information = fields.clientInformation(context);
        InetAddress address = context.clientAddress();
        SecurityProtocol protocol = context.securityProtocol();
        Client client = new Client(
                context.clientId(),
                fields.softwareName(information),
                fields.softwareVersion(information),
                address == null ? null : address.getHostAddress(),
                text(fields.clientPort(context)),
                text(context.principal()),
                context.listenerName(),
                protocol == null ? null : protocol.name);
        return client.equals(known) ? known : client;
    }

    private static String text(Object value) {
        return value == null ? null : value.toString();
    }

    /** Accessors of one class of context for facts outside the public API; null if the class does not have them. */
    private record Fields(MethodHandle information, MethodHandle name, MethodHandle version, MethodHandle port) {
        private static final MethodType GETTER = MethodType.methodType(Object.class, Object.class);

        static Fields of(Class<?> contextClass) {
            Class<?> informationClass = null;
            try {
                informationClass = contextClass.getField("clientInformation").getType();
            } catch (ReflectiveOperationException | RuntimeException | LinkageError missing) {
                // Another host, or another Kafka version: the labels are omitted.
            }
            return new Fields(
                    field(contextClass, "clientInformation"),
                    method(informationClass, "softwareName"),
                    method(informationClass, "softwareVersion"),
                    field(contextClass, "clientPort"));
        }

        private static MethodHandle field(Class<?> owner, String name) {
            try {
                return MethodHandles.publicLookup()
                        .unreflectGetter(owner.getField(name))
                        .asType(GETTER);
            } catch (ReflectiveOperationException | RuntimeException | LinkageError missing) {
                return null;
            }
        }

        private static MethodHandle method(Class<?> owner, String name) {
            if (owner == null) {
                return null;
            }
            try {
                return MethodHandles.publicLookup()
                        .unreflect(owner.getMethod(name))
                        .asType(GETTER);
            } catch (ReflectiveOperationException | RuntimeException | LinkageError missing) {
                return null;
            }
        }

        Object clientInformation(Object context) {
            return get(information, context);
        }

        String softwareName(Object clientInformation) {
            return get(name, clientInformation) instanceof String text ? text : null;
        }

        String softwareVersion(Object clientInformation) {
            return get(version, clientInformation) instanceof String text ? text : null;
        }

        Integer clientPort(Object context) {
            return get(port, context) instanceof Optional<?> known && known.orElse(null) instanceof Integer number
                    ? number
                    : null;
        }

        private static Object get(MethodHandle getter, Object from) {
            if (getter == null || from == null) {
                return null;
            }
            try {
                return getter.invokeExact(from);
            } catch (Throwable unexpected) {
                return null;
            }
        }
    }
}
