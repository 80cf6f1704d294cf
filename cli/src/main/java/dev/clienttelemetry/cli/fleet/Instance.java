/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.client.Software;
import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.Label;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/**
 * A client instance with the pushes that are retained from the window: the last four, and one for each tenth of the
 * window. Counters are totals that start at 0 with the first push that was read, and they keep increasing when the
 * client's own counter restarts. Immutable.
 */
public final class Instance {
    private final String id;
    private final RetainedPushes history;
    private final State state;
    private final boolean pushing;
    private final boolean verified;
    private final boolean outdated;
    private final TopicNames topicNames;
    private final List<GroupPartition> partitions;

    /** Indicates whether an instance is still pushing. */
    public enum State {
        ACTIVE,
        /**
         * The broker has expired the instance, or the instance has not pushed for three intervals and at least a
         * minute.
         */
        SILENT,
        /** The client has closed and sent a terminating push. */
        TERMINATED
    }

    /**
     * Creates the view of an instance for one snapshot.
     *
     * @param pushing see {@link #isPushing}
     * @param verified see {@link #isVerified}
     * @param outdated whether the last push is too old to give current rates, because the telemetry topic cannot be
     *     read
     * @param partitions the partitions that are assigned to the instance's group member
     */
    public Instance(
            String id,
            RetainedPushes history,
            State state,
            boolean pushing,
            boolean verified,
            boolean outdated,
            TopicNames topicNames,
            List<GroupPartition> partitions) {
        this.id = id;
        this.history = history;
        this.state = state;
        this.pushing = pushing;
        this.verified = verified;
        this.outdated = outdated;
        this.topicNames = topicNames;
        this.partitions = List.copyOf(partitions);
    }

    public String id() {
        return id;
    }

    /** Returns a label of the last push. */
    public String label(Label label) {
        return history.identity().label(label);
    }

    public String clientId() {
        return label(Label.CLIENT_ID);
    }

    public String host() {
        return label(Label.CLIENT_SOURCE_ADDRESS);
    }

    public Software software() {
        return new Software(label(Label.CLIENT_SOFTWARE_NAME), label(Label.CLIENT_SOFTWARE_VERSION));
    }

    public ApplicationId application() {
        return history.identity().application();
    }

    public ClientKind kind() {
        return ClientKind.of(history.identity().kinds());
    }

    /** Returns whether the instance pushed metrics of a kind. A Streams consumer has two kinds. */
    public boolean is(ClientKind kind) {
        return (history.identity().kinds() & (1 << kind.ordinal())) != 0;
    }

    public String groupId() {
        return history.identity().groupId();
    }

    public String transactionalId() {
        return history.identity().transactionalId();
    }

    /** Returns the client's {@code client.rack}, or an empty string if it pushes none. */
    public String rack() {
        return history.identity().rack();
    }

    /** Returns the distinct member ids in the retained pushes, oldest first. */
    public List<String> memberIds() {
        return history.memberIds();
    }

    /** Returns the partitions that the cluster has assigned to this instance. */
    public List<GroupPartition> partitions() {
        return partitions;
    }

    public State state() {
        return state;
    }

    public boolean isActive() {
        return state == State.ACTIVE;
    }

    /**
     * Returns whether the instance is active and has missed no push. Time during which the telemetry topic cannot be
     * read does not count.
     */
    public boolean isPushing() {
        return pushing;
    }

    /** Returns whether the Admin API has listed one of the instance's member ids in its group, now or earlier. */
    public boolean isVerified() {
        return verified;
    }

    /**
     * Returns whether the instance is active and its rates are recent. The rates become outdated while the telemetry
     * topic cannot be read.
     */
    public boolean hasCurrentRates() {
        return isActive() && !outdated;
    }

    /** Returns the push interval in milliseconds. If the broker does not report it, it is estimated from the pushes. */
    public long pushIntervalMs() {
        return history.intervalMs();
    }

    /** Returns the time of the first push that was read, which may be before the window. */
    public long firstMs() {
        return history.firstMs();
    }

    /** Returns the time of the last push. */
    public long lastMs() {
        return history.last().timeMs();
    }

    /** Returns the retained pushes, oldest first. There is at least one. */
    public List<PushSample> pushes() {
        return history.pushes();
    }

    /** Returns the number of signal values in the last push. */
    public int signalCount() {
        return history.last().keys().size();
    }

    /** Returns the value of a signal in the last push. */
    public double latest(Signal signal) {
        return history.last().value(signal);
    }

    /**
     * Returns the raw value of a signal in the last push. For a cumulative counter, this includes the time before the
     * window.
     */
    public double pushed(Signal signal) {
        return history.pushed(SeriesKey.of(signal));
    }

    /** Returns the values of a signal that has one value per instance. */
    public Series series(Signal signal) {
        return history.series(SeriesKey.of(signal));
    }

    /** Returns the values of a signal for each partition of the last push, under the cluster's topic names. */
    public Map<TopicPartition, Series> byPartition(Signal signal) {
        return by(signal, key -> new TopicPartition(topic(key), key.number()));
    }

    /** Returns the values of a signal for each topic of the last push, under the cluster's topic names. */
    public Map<String, Series> byTopic(Signal signal) {
        return by(signal, this::topic);
    }

    /** Returns the values of a signal for each broker of the last push, by node id. */
    public Map<Integer, Series> byNode(Signal signal) {
        return by(signal, SeriesKey::number);
    }

    private String topic(SeriesKey key) {
        return is(ClientKind.PRODUCER) ? key.topic() : topicNames.resolve(key.topic());
    }

    private <K> Map<K, Series> by(Signal signal, Function<SeriesKey, K> name) {
        Map<K, Series> all = new LinkedHashMap<>();
        for (SeriesKey key : history.last().keys()) {
            if (key.signal() == signal && (key.topic().isEmpty() || topicNames.selects(topic(key)))) {
                all.putIfAbsent(name.apply(key), history.series(key));
            }
        }
        return all;
    }

    /** Returns the lag of the instance's partitions, and the rates between its last two pushes if they are current. */
    public Load load() {
        Load pushed = hasCurrentRates() ? history.load() : Load.unknown(lastMs());
        Load offsets = Load.of(lastMs(), partitions);
        double consumed = countsInBursts()
                ? positionRates().values().stream().reduce(Double::sum).orElse(Double.NaN)
                : pushed.consumed();
        return pushed.plus(offsets).withConsumed(Double.isNaN(consumed) ? offsets.consumed() : consumed);
    }

    /**
     * Returns whether offsets measure consumption better than the pushed count. The Java consumer counts the records of
     * a fetch only after it has returned the last of them, which can take several push intervals if it has a backlog.
     */
    public boolean countsInBursts() {
        return hasSteadyBacklog()
                || (partitions.stream().anyMatch(GroupPartition::lagsMoreThanOnePoll)
                        && byPartition(Signal.LAG).values().stream()
                                .anyMatch(lag -> lag.last(2).max() > 0));
    }

    private boolean hasSteadyBacklog() {
        return partitions.stream().anyMatch(GroupPartition::hasSteadyBacklog);
    }

    /**
     * Returns for each topic by how many offsets per second the pushed positions advance. A rate is NaN if a position
     * has decreased, as it does after retention. The map is empty if there are enough samples of committed offsets,
     * because those are more recent.
     */
    public Map<String, Double> positionRates() {
        Map<String, Double> rates = new LinkedHashMap<>();
        if (hasCurrentRates() && !hasSteadyBacklog()) {
            byPartition(Signal.LEAD)
                    .forEach((id, lead) -> rates.merge(
                            id.topic(), lead.currentRate() < 0 ? Double.NaN : lead.currentRate(), Double::sum));
        }
        return Collections.unmodifiableMap(rates);
    }

    /** Returns the load between the two pushes around a time. */
    public Load pushedLoadAt(long timeMs) {
        List<PushSample> pushes = pushes();
        for (int i = 0; i < pushes.size(); i++) {
            if (pushes.get(i).timeMs() > timeMs) {
                return i == 0 ? Load.unknown(timeMs) : history.load(i);
            }
        }
        return isActive() ? history.load() : Load.unknown(timeMs);
    }

    /** Returns all metrics of the last push, if the command has asked to keep them for this instance. */
    public List<MetricValue> metrics() {
        return history.payloads().metrics();
    }
}
