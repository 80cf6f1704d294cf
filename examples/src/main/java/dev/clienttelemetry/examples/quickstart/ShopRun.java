/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Runs the shop until the options say to stop, and reports what the OTLP endpoint got. */
final class ShopRun {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final RunOptions options;
    private final Screen screen;

    ShopRun(RunOptions options, Screen screen) {
        this.options = options;
        this.screen = screen;
    }

    /** Checks the other processes once a second. */
    interface Check {
        /**
         * Returns whether the example has shown everything besides the delivery.
         *
         * @throws IOException if a process has ended
         */
        boolean isComplete() throws IOException, InterruptedException;
    }

    /** Copies the recommended subscriptions to a directory, with an interval that shows results sooner. */
    static void copySubscriptions(Path examples, Path directory) throws IOException {
        String recommended = Files.readString(examples.resolve("client-metrics.yaml"));
        Files.writeString(
                directory.resolve("client-metrics.yaml"), recommended.replace("interval: 60s", "interval: 5s"));
    }

    /**
     * Runs the shop.
     *
     * @param log supplies the log of the plugin or the proxy
     */
    void run(String bootstrapServers, Delivery.Source source, Check check, Supplier<String> log)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Duration duration = options.duration;
        boolean keep = options.keep || (duration == null && screen.isTerminal());
        screen.say("Clients: starting the six applications of a shop" + (keep ? "; Ctrl-C stops everything" : ""));
        Shop shop = Shop.start(bootstrapServers);
        long start = System.nanoTime();
        Delivery delivery = new Delivery(0, 0);
        EndpointWarnings warnings = new EndpointWarnings(screen);
        try (shop) {
            boolean finished = false;
            boolean samplesShown = false;
            while (!finished) {
                Interruptible.pause(Duration.ofSeconds(1));
                boolean complete = check.isComplete();
                delivery = source.read();
                samplesShown = samplesShown || (delivery.hasAllInstances() && show(source.samples()));
                if (options.endpoint != null) {
                    warnings.printNew(log.get());
                }
                screen.progress(summary(delivery));
                Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
                if (!keep && (duration == null || elapsed.compareTo(duration) >= 0)) {
                    if (warnings.endpointHasFailed(delivery)) {
                        throw new IOException("the endpoint has accepted nothing; see the warning above");
                    }
                    boolean arrived = options.endpoint == null ? samplesShown : delivery.hasAllInstances();
                    finished = arrived && (complete || duration != null);
                    if (!finished && elapsed.compareTo(TIMEOUT) > 0) {
                        throw new TimeoutException((arrived
                                        ? "the console did not find both faults and the cross-zone traffic"
                                        : "the endpoint did not get the metrics of all clients")
                                + ". From the log:\n" + LogEnd.of(log.get(), ""));
                    }
                }
            }
        } finally {
            screen.say(summary(delivery));
        }
    }

    /** Returns false if there is nothing to show. */
    private boolean show(List<String> samples) {
        if (samples.isEmpty()) {
            return false;
        }
        screen.say("\nSome of the metrics that arrived over OTLP:");
        samples.forEach(line -> screen.say("  " + line));
        screen.say("To send them to your own OpenTelemetry backend, run this script with");
        screen.say("  --endpoint http://localhost:4317    (for OTLP over HTTP, add --protocol http/protobuf)\n");
        return true;
    }

    private String summary(Delivery delivery) {
        return options.endpoint == null
                ? "received " + delivery
                : "sent " + delivery + " to " + EndpointText.shown(options.endpoint);
    }
}
