/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.convert.ConversionSettings;
import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.otlp.SyntheticPush;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads and compiles the code of a push before the first push comes: sends synthetic pushes through the check, the
 * client's table and the conversion, on a thread of its own. It uses state and metrics of its own, so nothing of it
 * shows anywhere.
 *
 * <p>Without it the first call of {@code exportMetrics} in a fresh broker loads classes on a request thread, and the
 * first seconds of a high load are converted by interpreted code.
 */
final class WarmUp {
    /** Enough for the JVM to compile the code that runs for each metric and for each push. */
    static final int PUSHES = 2_000;

    /** Pushes of each client before it terminates: in a fresh broker many pushes are those of new clients. */
    private static final int PUSHES_OF_A_CLIENT = 8;

    /** How long the warm-up waits for the broker, whose own start needs the CPU; clients connect after it. */
    static final Duration DELAY = Duration.ofSeconds(5);

    /** The pause between two pushes, so that the warm-up takes only a part of one core. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final int MAX_PAYLOAD_BYTES = 1 << 20;

    private final PushPayload payloads = new PushPayload(MAX_PAYLOAD_BYTES, false);
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final ClientInstances instances = new ClientInstances(System::nanoTime);
    private final PushConverter converter;
    private final Thread thread = new Thread(this::run, "client-telemetry-warm-up");
    private final Duration delay;
    private volatile boolean stopped;

    WarmUp(ConversionSettings settings, Duration delay) {
        this.delay = delay;
        this.converter = new PushConverter(settings, metrics);
        thread.setDaemon(true);
        thread.setPriority(Thread.MIN_PRIORITY);
    }

    void start() {
        thread.start();
    }

    /** Has the thread end after the current push. */
    void stop() {
        stopped = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        try {
            waitForTheBroker();
            RequestClient.prepare();
            Context context = new Context();
            byte[][] ofJava = new byte[PUSHES_OF_A_CLIENT][];
            byte[][] ofLibrdkafka = new byte[PUSHES_OF_A_CLIENT][];
            for (int push = 0; push < PUSHES_OF_A_CLIENT; push++) {
                ofJava[push] = SyntheticPush.ofJava(push);
                ofLibrdkafka[push] = SyntheticPush.ofLibrdkafka(push);
            }
            for (int number = 0; number < PUSHES && !stopped; number++) {
                int client = number / PUSHES_OF_A_CLIENT;
                push(context, client, number % PUSHES_OF_A_CLIENT, client % 2 == 0 ? ofJava : ofLibrdkafka);
                LockSupport.parkNanos(this, PAUSE_NANOS);
            }
        } catch (Throwable unexpected) {
            // The first pushes are then slower, and nothing else happens.
            LOG.debug("The warm-up ended early", unexpected);
        }
    }

    private void waitForTheBroker() {
        long end = System.nanoTime() + delay.toNanos();
        for (long left = delay.toNanos(); left > 0 && !stopped; left = end - System.nanoTime()) {
            LockSupport.parkNanos(this, left);
        }
    }

    private void push(Context context, int id, int number, byte[][] pushes) throws MalformedPushException {
        long start = System.nanoTime();
        boolean terminating = number == pushes.length - 1;
        byte[] bytes = payloads.read(ByteBuffer.wrap(pushes[number]));
        ClientInstance known = instances.live(id, id);
        Client client = RequestClient.of(context, known == null ? null : known.client());
        ClientInstance instance = instances.pushed(id, id, client, 300_000, terminating);
        metrics.counter(Instrument.PUSHES).increment();
        metrics.counter(Instrument.PUSH_BYTES).add(bytes.length);
        ReceivedPush push = new ReceivedPush(instance, client, bytes, terminating, start);
        metrics.exportTime().record(System.nanoTime() - start);
        converter.convert(push.instance(), push.client(), push.payload(), push.receivedNanos());
        if (terminating) {
            converter.forget(instance);
        }
    }

    /** Returns the counts of the synthetic pushes, for tests. */
    TelemetryMetrics metrics() {
        return metrics;
    }

    /** Waits until all pushes are made, for tests. */
    void join() throws InterruptedException {
        thread.join();
    }

    /** A request's context, with the public fields of the broker's that {@link RequestClient} looks up. */
    public static final class Context implements AuthorizableRequestContext {
        /** As in the broker's context. */
        public final Software clientInformation = new Software();

        /** As in the broker's context. */
        public final Optional<Integer> clientPort = Optional.of(50123);

        private final KafkaPrincipal principal = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "warm-up");

        Context() {}

        @Override
        public String listenerName() {
            return "WARM_UP";
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public KafkaPrincipal principal() {
            return principal;
        }

        @Override
        public InetAddress clientAddress() {
            return InetAddress.getLoopbackAddress();
        }

        @Override
        public int requestType() {
            return 72;
        }

        @Override
        public int requestVersion() {
            return 0;
        }

        @Override
        public String clientId() {
            return "warm-up";
        }

        @Override
        public int correlationId() {
            return 1;
        }
    }

    /** Stands for the client's software in the broker's context. */
    public static final class Software {
        Software() {}

        /** Returns a name. */
        public String softwareName() {
            return "warm-up";
        }

        /** Returns a version. */
        public String softwareVersion() {
            return "1.0";
        }
    }
}
