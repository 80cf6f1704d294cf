/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Route;
import dev.clienttelemetry.cli.fleet.Route.Direction;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Traffic;
import dev.clienttelemetry.cli.fleet.Zones;
import dev.clienttelemetry.cli.view.TrafficRow.Flow;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Adds up the current bytes between clients and brokers, by application and by zone. Immutable. */
public final class TrafficView {
    /** An application gets advice if a larger share of its traffic crosses zones. */
    private static final double ADVICE_SHARE = 0.1;

    /** An instance counts for advice only above this rate, because the requests of an idle client also cross zones. */
    private static final double ADVICE_BYTES_PER_SECOND = 200;

    private static final double GB_PER_DAY_AT_ONE_BYTE_PER_SECOND = 86_400 / 1e9;
    private static final int DAYS_PER_MONTH = 30;
    private static final Comparator<Route> ROUTE_ORDER = Comparator.comparing(Route::direction)
            .thenComparing(Route::clientZone)
            .thenComparing(Route::brokerZone);
    private static final Comparator<TrafficRow> LARGEST_FIRST = Comparator.comparingDouble(
                    (TrafficRow row) -> Load.sum(0, row.crossZoneBytesPerSecond()))
            .thenComparingDouble(row -> Load.sum(0, row.unknownZoneBytesPerSecond()))
            .reversed()
            .thenComparing(TrafficRow::application);

    private final Zones zones;
    /** The brokers that hold replicas but have never been seen online, so that their racks are unknown. */
    private final List<String> unseenBrokers;

    private final double pricePerGb;
    private final Map<ApplicationId, TrafficRow> byId = new TreeMap<>();
    private final List<ApplicationId> unmeasured = new ArrayList<>();
    private final List<TrafficRow> rows;
    private final Rates total = new Rates();

    /** The bytes per second on each route. */
    private static final class Rates {
        private final Map<Route, Double> byRoute = new TreeMap<>(ROUTE_ORDER);

        void add(Route route, double rate) {
            byRoute.merge(route, rate, Double::sum);
        }

        double sum(Predicate<Route> selected) {
            return byRoute.entrySet().stream()
                    .filter(each -> selected.test(each.getKey()))
                    .mapToDouble(Map.Entry::getValue)
                    .reduce(Double.NaN, Load::sum);
        }

        /** Returns 0 instead of NaN if only other routes have a rate. */
        double part(Predicate<Route> selected) {
            return byRoute.isEmpty() ? Double.NaN : Load.sum(0, sum(selected));
        }

        double crossZone() {
            return byRoute.keySet().stream().allMatch(Route::hasUnknownZone) ? Double.NaN : part(Route::crossesZones);
        }

        double crossZoneShare() {
            return crossZone() / sum(route -> !route.hasUnknownZone());
        }
    }

    private record Client(TrafficAdvice advice, Rates rates, boolean complete) {}

    public TrafficView(FleetView view) {
        Snapshot snapshot = view.snapshot();
        zones = snapshot.traffic().zones();
        unseenBrokers = snapshot.topics().values().stream()
                .flatMap(topic -> topic.partitions().values().stream())
                .filter(Partition::described)
                .flatMap(partition -> partition.replicas().stream())
                .filter(id -> !zones.hasBroker(id))
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList();
        pricePerGb = snapshot.traffic().pricePerGb();
        if (zones.racks().size() > 1) {
            for (ApplicationRow row : view.applications()) {
                ApplicationId id = new ApplicationId(row.application(), row.principal());
                add(row, Objects.requireNonNull(snapshot.applications().get(id)));
            }
        }
        rows = byId.values().stream().sorted(LARGEST_FIRST).toList();
        Collections.sort(unmeasured);
    }

    private void add(ApplicationRow described, Application application) {
        List<Client> clients = new ArrayList<>();
        boolean complete = described.membersNotPushing() == 0;
        for (Instance instance : application.instances()) {
            if (instance.state() != Instance.State.TERMINATED && transfersRecords(instance)) {
                Optional<Client> client = instance.hasCurrentRates() ? measure(instance) : Optional.empty();
                client.ifPresent(clients::add);
                complete &= client.filter(Client::complete).isPresent();
            }
        }
        if (!complete) {
            unmeasured.add(application.id());
        }
        if (!clients.isEmpty()) {
            byId.put(application.id(), row(described, clients));
        }
    }

    /**
     * Returns whether an instance is a producer or a consumer. An admin client cannot be recognized by its own metrics,
     * because the recommended subscription omits them, and in Kafka Streams it pushes those of the application.
     */
    private static boolean transfersRecords(Instance instance) {
        return instance.is(ClientKind.PRODUCER)
                || instance.is(ClientKind.CONSUMER)
                || instance.is(ClientKind.SHARE)
                || !instance.groupId().isEmpty();
    }

    /** Returns the rates of an instance, unless it pushes no bytes by broker. */
    private Optional<Client> measure(Instance instance) {
        String zone = zones.ofClient(instance.host(), instance.rack());
        Rates rates = new Rates();
        boolean pushesBytes = false;
        boolean complete = true;
        for (Direction direction : Direction.values()) {
            Map<Integer, Series> byNode = instance.byNode(direction.signal());
            pushesBytes |= !byNode.isEmpty();
            for (Map.Entry<Integer, Series> node : byNode.entrySet()) {
                if (!zones.isBroker(node.getKey())) {
                    continue;
                }
                Series bytes = node.getValue().current();
                if (Double.isFinite(bytes.rate()) && bytes.increase() <= Traffic.MAX_BYTES) {
                    rates.add(new Route(direction, zone, zones.ofBroker(node.getKey())), bytes.rate());
                } else {
                    complete = false;
                }
            }
        }
        TrafficAdvice advice = new TrafficAdvice(instance, zone, zones, unseenBrokers.isEmpty());
        return pushesBytes ? Optional.of(new Client(advice, rates, complete)) : Optional.empty();
    }

    private TrafficRow row(ApplicationRow described, List<Client> clients) {
        Rates rates = new Rates();
        clients.forEach(client -> client.rates().byRoute.forEach(rates::add));
        rates.byRoute.forEach(total::add);
        Optional<TrafficAdvice> advice = advice(clients, rates.crossZoneShare() > ADVICE_SHARE);
        return new TrafficRow(
                described,
                described.application(),
                described.principal(),
                rates.sum(route -> route.direction() == Direction.PRODUCED),
                rates.sum(route -> route.direction() == Direction.CONSUMED),
                rates.crossZone(),
                rates.part(Route::hasUnknownZone),
                rates.crossZoneShare(),
                gbPerDay(rates),
                costPerMonth(rates),
                advice.map(TrafficAdvice::reason).orElse(null),
                advice.map(TrafficAdvice::text).orElse(null),
                rates.byRoute.entrySet().stream()
                        .map(each -> new Flow(each.getKey(), each.getValue()))
                        .toList());
    }

    /** Selects the reason that explains the most bytes, and the instance with the most bytes as its example. */
    private static Optional<TrafficAdvice> advice(List<Client> clients, boolean crossesZones) {
        Predicate<Route> needsAdvice =
                route -> route.clientZone().equals(Zones.UNKNOWN) || (crossesZones && route.crossesZones());
        ToDoubleFunction<Client> bytes = client -> client.rates().part(needsAdvice);
        Map<TrafficReason, List<Client>> byReason = clients.stream()
                .filter(client -> bytes.applyAsDouble(client) > ADVICE_BYTES_PER_SECOND)
                .collect(Collectors.groupingBy(client -> client.advice().reason(), TreeMap::new, Collectors.toList()));
        return byReason.values().stream()
                .max(Comparator.comparingDouble(
                        group -> group.stream().mapToDouble(bytes).sum()))
                .flatMap(group -> group.stream().max(Comparator.comparingDouble(bytes)))
                .map(Client::advice);
    }

    private static double gbPerDay(Rates rates) {
        return rates.crossZone() * GB_PER_DAY_AT_ONE_BYTE_PER_SECOND;
    }

    private double costPerMonth(Rates rates) {
        return gbPerDay(rates) * DAYS_PER_MONTH * pricePerGb;
    }

    /** Returns the applications that push bytes by broker, the largest cross-zone traffic first. */
    public List<TrafficRow> rows() {
        return rows;
    }

    public Optional<TrafficRow> row(ApplicationId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Returns the applications with a producer or consumer whose current traffic is not completely known. */
    public List<ApplicationId> unmeasured() {
        return Collections.unmodifiableList(unmeasured);
    }

    /** Returns the cross-zone share of all traffic between known zones, from 0 to 1; NaN if there is no such traffic. */
    public double crossZoneShare() {
        return total.crossZoneShare();
    }

    public double crossZoneGbPerDay() {
        return gbPerDay(total);
    }

    /** Returns the price of 30 days of all cross-zone traffic; NaN without a price. */
    public double costPerMonth() {
        return costPerMonth(total);
    }

    /** Returns the current rates of all applications together. */
    public List<Flow> flows() {
        return total.byRoute.entrySet().stream()
                .map(each -> new Flow(each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns sentences that say what the rows omit. Without rows, the first sentence says why there are none. */
    public List<String> notes() {
        if (!zones.hasBrokers()) {
            return List.of("The brokers' racks could not be read, so traffic cannot be attributed to zones.");
        }
        if (zones.racks().isEmpty()) {
            return List.of("No broker sets broker.rack, so traffic cannot be attributed to zones.");
        }
        String unseen = "The racks of these offline brokers are unknown: " + HumanFormat.list(unseenBrokers) + ".";
        if (zones.racks().size() == 1) {
            String rack = zones.racks().first();
            return List.of(
                    unseenBrokers.isEmpty()
                            ? "The brokers have only one rack, " + rack
                                    + ", so there is no traffic between zones to compare."
                            : "The online brokers have only one rack, " + rack + ". " + unseen);
        }
        List<String> notes = new ArrayList<>();
        if (rows.isEmpty()) {
            notes.add("No client is currently pushing its bytes by broker. Java clients do so under the recommended"
                    + " subscription.");
        }
        if (!unseenBrokers.isEmpty()) {
            notes.add(unseen + " Clients in their zones may have no known zone until the brokers return.");
        }
        addUnknown(notes, Route::clientZone, "clients", "List their addresses in a --zones file, or set client.rack.");
        addUnknown(notes, Route::brokerZone, "brokers", "These brokers are offline or have no broker.rack.");
        if (!unmeasured.isEmpty()) {
            notes.add("Traffic is missing for applications whose clients have stopped pushing, have not pushed enough"
                    + " valid values for a rate, or push no bytes by broker, such as those based on librdkafka: "
                    + HumanFormat.list(
                            unmeasured.stream().map(ApplicationId::name).toList()) + ".");
        }
        if (!rows.isEmpty()) {
            notes.add("Replication between brokers is not included. These are the clients' own numbers, and not a basis"
                    + " for billing.");
        }
        return notes;
    }

    private void addUnknown(List<String> notes, Function<Route, String> zone, String subjects, String remedy) {
        double rate = total.part(route -> zone.apply(route).equals(Zones.UNKNOWN));
        if (rate > 0) {
            notes.add(HumanFormat.compact(rate) + " bytes per second ("
                    + HumanFormat.percent(rate / total.sum(route -> true))
                    + " of all traffic) belong to " + subjects
                    + " without a known zone, and count as neither local nor cross-zone. " + remedy);
        }
    }
}
