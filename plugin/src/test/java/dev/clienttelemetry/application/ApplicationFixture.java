/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.convert.ConversionSettings;
import dev.clienttelemetry.convert.Exclusion;
import dev.clienttelemetry.convert.Temporality;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.PointData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Application metrics with a clock that is set, and what was sent of them. */
final class ApplicationFixture {
    static final int BOUND = 1_000_000;

    final TelemetryMetrics metrics = new TelemetryMetrics();
    final Map<Series, List<Double>> sent = new LinkedHashMap<>();
    Set<Label> labels = new LinkedHashSet<>(List.of(Label.CLIENT_ID, Label.PRINCIPAL));
    List<String> attributes = List.of("group_id", "topic");
    List<String> histograms = List.of();
    List<String> excluded = List.of();
    String serviceName = "client_id";
    int max = 1000;
    int seriesMax = 5000;
    boolean delta;
    InstanceExport export = InstanceExport.ALL;
    long nanos = TimeUnit.HOURS.toNanos(1);
    final ClientInstances instances = new ClientInstances(() -> this.nanos);
    private long ids;
    private ApplicationMetrics applications;
    private ApplicationInput input;

    /** A series that was sent: of one application, with its name and attributes. */
    record Series(String application, String name, Attributes attributes) {}

    ApplicationMetrics applications() {
        if (applications == null) {
            applications = new ApplicationMetrics(
                    new ApplicationSettings(
                            labels, serviceName, attributes, histograms, excluded, max, seriesMax, 60_000),
                    new ConversionSettings(
                            Set.of(),
                            "client_id",
                            "3",
                            "cluster-1",
                            Temporality.CUMULATIVE,
                            true,
                            Exclusion.NONE,
                            ApplicationRules.BUILT_IN),
                    "1",
                    delta,
                    metrics,
                    () -> nanos,
                    () -> nanos);
        }
        return applications;
    }

    ApplicationInput input() {
        if (input == null) {
            input = new ApplicationInput(applications(), export);
        }
        return input;
    }

    static Client client(String clientId) {
        return new Client(
                clientId, "apache-kafka-java", "4.4.0", "192.0.2.7", "41234", "User:alice", "EXTERNAL", "SASL_SSL");
    }

    ClientInstance instance(String clientId) {
        return instances.pushed(7, ++ids, client(clientId), 60_000, false);
    }

    void push(ClientInstance instance, byte[] payload) {
        input().add(instance, instance.client(), payload);
    }

    void push(ClientInstance instance, Push push) {
        push(instance, push.bytes());
    }

    /** Pushes for the last time and ends the instance. */
    void terminate(ClientInstance instance, Push push) {
        instances.pushed(
                instance.idMostSignificantBits(), instance.idLeastSignificantBits(), instance.client(), 60_000, true);
        push(instance, push);
        input().left(instance);
    }

    /** Lets a minute pass, and sends. Returns the metrics sent. */
    List<MetricData> endInterval() {
        nanos += TimeUnit.MINUTES.toNanos(1);
        applications().advance();
        List<MetricData> all = new ArrayList<>();
        applications().collect((key, part) -> all.addAll(part));
        values(all).forEach((series, value) -> sent.computeIfAbsent(series, absent -> new ArrayList<>())
                .add(value));
        return all;
    }

    static Map<Series, Double> values(Collection<MetricData> metrics) {
        Map<Series, Double> values = new LinkedHashMap<>();
        for (MetricData metric : metrics) {
            for (PointData point : metric.getData().getPoints()) {
                Series series = new Series(
                        metric.getResource().getAttributes().asMap().toString(),
                        metric.getName(),
                        point.getAttributes());
                Double value = point instanceof DoublePointData number
                        ? Double.valueOf(number.getValue())
                        : point instanceof LongPointData number ? Double.valueOf(number.getValue()) : Double.NaN;
                if (values.put(series, value) != null) {
                    throw new AssertionError("twice in one collection: " + series);
                }
            }
        }
        return values;
    }

    /** Returns what was sent under a name, of all applications, by attributes; each attribute's values added up. */
    List<Double> sent(String name, Attributes attributes) {
        List<Double> found = new ArrayList<>();
        sent.forEach((series, values) -> {
            if (series.name().equals(MetricNames.PREFIX + name)
                    && series.attributes().equals(attributes)) {
                found.addAll(values);
            }
        });
        return found;
    }

    /** Returns the increase of each series as backends derive it: a fall is a restart at zero. */
    static double increase(List<Double> values) {
        double increase = 0;
        double previous = values.get(0);
        for (double value : values) {
            increase += value >= previous ? value - previous : value;
            previous = value;
        }
        return increase;
    }
}
