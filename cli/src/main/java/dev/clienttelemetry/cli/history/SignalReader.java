/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.ClientStrings;
import dev.clienttelemetry.cli.fleet.SeriesKey;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.core.otlp.AttributeReader;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.otlp.MetricFilter;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushCheck;
import dev.clienttelemetry.core.otlp.PushReader;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.core.otlp.PushedResource;
import dev.clienttelemetry.core.otlp.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the signals from pushes. It knows the attribute names of both the Java client and librdkafka. Not
 * thread-safe.
 */
final class SignalReader {
    /**
     * The position of the hashed byte, counted from the end of a name. The last bytes are of little use, because most
     * names end in {@code .total}, {@code .rate}, {@code .avg} or {@code .max}.
     */
    private static final int HASHED_BYTE = 7;

    private static final int SLOTS = 1 << 12;
    /** A hash table that rejects most other names by their length and one byte. */
    private static final Name[] NAMES = names();

    private static final Comparator<Point> BY_KEY = (one, other) -> one.key().compareTo(other.key());

    private static final byte[] GROUP_ID = utf8("group_id");
    private static final byte[] MEMBER_ID = utf8("group_member_id");
    private static final byte[] LIBRDKAFKA_MEMBER_ID = utf8("member_id");
    private static final byte[] TRANSACTIONAL_ID = utf8("transactional_id");
    private static final byte[] RACK = utf8("client_rack");
    private static final byte[] TOPIC = utf8("topic");
    private static final byte[] PARTITION = utf8("partition");
    private static final byte[] NODE_ID = utf8("node_id");
    private static final byte[] LIBRDKAFKA_NODE_ID = utf8("node.id");
    private static final String NODE_PREFIX = "node-";
    private static final String COORDINATOR_PREFIX = "node-+";

    private final MetricFilter filter = new MetricFilter(this::keeps);
    private final PushReader reader = new PushReader();

    private boolean classifiesAllNames;
    private int kinds;

    private record Name(
            byte[] utf8,
            int kindBit,
            List<Signal> signals,
            @Nullable Name next) {}

    record Point(SeriesKey key, double value, long startTime, boolean delta) {}

    /** The content of a push. The points are sorted by key, and each key occurs once. */
    record PushContent(
            String groupId, String memberId, String transactionalId, String rack, int kinds, List<Point> points) {}

    private static Name[] names() {
        Name[] names = new Name[SLOTS];
        Arrays.stream(Signal.values())
                .collect(Collectors.groupingBy(Signal::metric))
                .forEach((metric, signals) -> {
                    byte[] name = utf8(metric);
                    int slot = slot(name.length, name[name.length - HASHED_BYTE]);
                    names[slot] = new Name(name, ClientKind.bitOf(metric), signals, names[slot]);
                });
        return names;
    }

    private static int slot(int length, byte hashedByte) {
        return (32 * length + hashedByte) & (SLOTS - 1);
    }

    /**
     * Reads a push.
     *
     * @param first whether this is the first push of its instance. In later pushes, metrics other than signals are
     *     neither validated nor classified
     */
    PushContent read(byte[] payload, boolean first) throws MalformedPushException {
        if (first) {
            PushCheck.check(payload, payload.length);
        }
        classifiesAllNames = first;
        kinds = 0;
        try (Push push = reader.read(filter.apply(payload))) {
            List<Point> points = new ArrayList<>();
            for (PushedMetric metric : push.metrics()) {
                Name name = find(metric.name());
                kinds |= name == null ? ClientKind.bitOf(metric.name()) : name.kindBit();
                if (name != null && metric.isNumber()) {
                    for (int i = 0; i < name.signals().size(); i++) {
                        readPoints(metric, name.signals().get(i), points);
                    }
                }
            }
            return content(push, kinds, merged(points));
        }
    }

    /** Keeps the signals, and the first metric so that the push keeps its resource. */
    private boolean keeps(Utf8 metric) {
        boolean first = kinds == 0;
        if (first || classifiesAllNames) {
            kinds |= ClientKind.bitOf(metric);
        }
        return first || find(metric) != null;
    }

    private static @Nullable Name find(Utf8 metric) {
        int length = metric.length();
        Name name = length < HASHED_BYTE ? null : NAMES[slot(length, metric.byteAt(length - HASHED_BYTE))];
        while (name != null && !metric.is(name.utf8())) {
            name = name.next();
        }
        return name;
    }

    private static PushContent content(Push push, int kinds, List<Point> points) {
        String groupId = "";
        String memberId = "";
        String transactionalId = "";
        String rack = "";
        for (PushedResource resource : push.resources()) {
            AttributeReader attributes = resource.attributes();
            while (attributes.next()) {
                Utf8 key = attributes.key();
                if (key.is(GROUP_ID)) {
                    groupId = text(attributes);
                } else if (key.is(MEMBER_ID) || key.is(LIBRDKAFKA_MEMBER_ID)) {
                    memberId = text(attributes);
                } else if (key.is(TRANSACTIONAL_ID)) {
                    transactionalId = text(attributes);
                } else if (key.is(RACK)) {
                    rack = text(attributes);
                }
            }
        }
        // The Java client trims its settings, but pushes them as they were written.
        return new PushContent(groupId.trim(), memberId, transactionalId.trim(), rack.trim(), kinds, points);
    }

    private static void readPoints(PushedMetric metric, Signal signal, List<Point> points) {
        for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
            SeriesKey key = point.hasValue() && point.isFinite() ? key(signal, point.attributes()) : null;
            if (key != null && !(signal.isCounter() && point.doubleValue() < 0)) {
                points.add(new Point(key, point.doubleValue(), point.startTime(), metric.isDelta()));
            }
        }
    }

    /** Returns the key of a point, if the point has the form that the signal reads. */
    private static @Nullable SeriesKey key(Signal signal, AttributeReader attributes) {
        String topic = "";
        int number = -1;
        while (attributes.next()) {
            Utf8 key = attributes.key();
            if (key.is(TOPIC)) {
                topic = text(attributes);
            } else if (key.is(PARTITION) || key.is(NODE_ID) || key.is(LIBRDKAFKA_NODE_ID)) {
                number = number(text(attributes));
            }
        }
        return switch (signal.form()) {
            case PLAIN, COUNTER -> topic.isEmpty() ? SeriesKey.of(signal) : null;
            case COUNTER_SUM, THREAD -> SeriesKey.of(signal);
            case COUNTER_BY_TOPIC -> topic.isEmpty() ? null : new SeriesKey(signal, topic, -1);
            case BY_PARTITION -> topic.isEmpty() || number < 0 ? null : new SeriesKey(signal, topic, number);
            case BY_NODE, COUNTER_BY_NODE -> number < 0 ? null : new SeriesKey(signal, "", number);
        };
    }

    /**
     * Parses a partition or node id, which Java writes as {@code node-1}. The result is negative for a bootstrap
     * connection, and for the connection to a group coordinator, which Kafka 4.4 calls {@code node-+1}.
     */
    private static int number(String text) {
        if (text.startsWith(COORDINATOR_PREFIX)) {
            return -1;
        }
        try {
            return Integer.parseInt(text, text.startsWith(NODE_PREFIX) ? NODE_PREFIX.length() : 0, text.length(), 10);
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private static List<Point> merged(List<Point> points) {
        points.sort(BY_KEY);
        List<Point> merged = new ArrayList<>(points.size());
        for (Point point : points) {
            int last = merged.size() - 1;
            if (last >= 0 && merged.get(last).key().compareTo(point.key()) == 0) {
                merged.set(
                        last,
                        new Point(
                                point.key(),
                                combine(merged.get(last).value(), point),
                                point.startTime(),
                                point.delta()));
            } else {
                merged.add(point);
            }
        }
        return merged;
    }

    private static double combine(double earlier, Point point) {
        Signal signal = point.key().signal();
        if (signal == Signal.THREAD_STATE) {
            return earlier == Signal.THREAD_RUNNING ? point.value() : earlier;
        }
        boolean adds = signal.form() == Signal.Form.COUNTER_SUM || point.delta();
        return adds ? earlier + point.value() : Math.max(earlier, point.value());
    }

    private static String text(AttributeReader attribute) {
        return ClientStrings.truncate(attribute.valueText());
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
