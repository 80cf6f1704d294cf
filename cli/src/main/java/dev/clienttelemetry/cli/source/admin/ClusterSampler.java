/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import dev.clienttelemetry.cli.source.ClockSteps;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.BrokerSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.GroupsAndTopics;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.Transaction;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.connection.TicketCache;
import dev.clienttelemetry.core.message.Quoted;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ListTransactionsResult;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Samples groups, offsets and transactions with batched, read-only requests of the Admin API. The first requests go to
 * every broker; a broker that does not respond to them counts as silent, and is left out of the later requests. Not
 * thread-safe.
 */
public final class ClusterSampler implements AutoCloseable {
    private static final Set<TransactionState> OPEN = EnumSet.of(
            TransactionState.ONGOING,
            TransactionState.PREPARE_COMMIT,
            TransactionState.PREPARE_ABORT,
            TransactionState.PREPARE_EPOCH_FENCE);

    /** The deadline of a sample, in request timeouts. */
    private static final int REQUEST_TIMEOUTS = 4;

    private static final long RARE_PERIOD_MS = 300_000;

    private final Connection connection;
    private final Selection selection;
    private final ClusterClock clock;
    private final TicketCache ticketCache;
    private final DescribePermissions permissions;
    private final ClockSteps steps = new ClockSteps();
    // A broker that is silent or loading lists nothing, and Kafka omits what the principal may not describe. A known
    // resource is therefore forgotten only if its description says that it does not exist.
    private final Map<String, GroupType> knownGroups = new HashMap<>();
    private final Set<String> knownTopics = new HashSet<>();
    private final Set<String> malformedGroups = new HashSet<>();
    private TopicSampler topicSampler;
    private Set<String> usedTopics = Set.of();
    private @Nullable Admin client;
    private long rareSampleMs;

    /**
     * Specifies what a sample must contain.
     *
     * @param focus the groups to sample, instead of all groups and topics
     * @param inactiveGroups the groups that are sampled only every five minutes while they have no members
     * @param internalTopics whether to sample Kafka's internal topics even if no group consumes them
     */
    public record Request(
            @Nullable Set<String> focus,
            Set<String> inactiveGroups,
            boolean describeProducers,
            boolean internalTopics) {}

    /** The groups that the brokers have listed. The listing is complete if all brokers have responded. */
    private record Listing(Map<String, GroupState> states, boolean complete) {}

    /**
     * The transactions that the brokers have listed.
     *
     * @param failures the failures of individual brokers, by node id
     * @param lookupFailure why the Admin client could not get the list of brokers, if it could not
     */
    private record TransactionListings(
            Collection<Collection<TransactionListing>> ofBrokers,
            Map<Integer, KafkaException> failures,
            @Nullable KafkaException lookupFailure) {
        static TransactionListings await(ListTransactionsResult result) {
            Map<Integer, KafkaException> failures = new HashMap<>();
            try {
                var byBroker = PartialResults.collect(Connection.get(result.byBrokerId()), failures);
                return new TransactionListings(byBroker.values(), failures, null);
            } catch (InterruptException e) {
                throw e;
            } catch (KafkaException e) {
                return new TransactionListings(List.of(), failures, e);
            }
        }

        boolean isComplete() {
            return lookupFailure == null && failures.isEmpty();
        }

        boolean missedBrokers() {
            return lookupFailure != null || failures.values().stream().anyMatch(TransactionListings::isNotConnected);
        }

        /**
         * If a broker disconnects or has only just returned, the Admin client tries to look it up again. That is not
         * implemented for this request, and fails with "Unexpected key set" instead of an error of Kafka's protocol.
         */
        static boolean isNotConnected(KafkaException failure) {
            return !(failure instanceof ApiException);
        }
    }

    public ClusterSampler(Connection connection, Selection selection, ClusterClock clock) {
        this.connection = connection;
        this.selection = selection;
        this.clock = clock;
        this.topicSampler = new TopicSampler(connection, clock);
        this.ticketCache = new TicketCache(connection);
        this.permissions = new DescribePermissions(clock, connection.requestTimeoutMs());
    }

    public ClusterSample sample(Request request) {
        try {
            if (ticketCache.hasNewTicket() || (client != null && Connection.hasFailedAuthentication(client))) {
                close();
            }
            if (client == null) {
                client = connection.admin();
                // The first connection may take the client's whole API timeout.
                Connection.get(client.describeCluster().nodes());
                connection.onAnswer().run();
            }
            return sample(client, request);
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            close();
            String message = "Cannot read groups and offsets: "
                    + connection.explanation().apply(e);
            return ClusterSample.failed(sampleTimeMs(), new CoverageGap(CoverageGap.Kind.UNAVAILABLE, message));
        }
    }

    public ClusterSample sample(Admin admin, Request request) {
        int timeoutMs = connection.requestTimeoutMs();
        DescribeClusterResult cluster = fromAnyBroker(() -> {
            DescribeClusterResult result = admin.describeCluster(new DescribeClusterOptions().timeoutMs(timeoutMs));
            Connection.get(result.nodes());
            return result;
        });
        Collection<Node> brokers = Connection.get(cluster.nodes());
        ListTopicsOptions topicOptions =
                new ListTopicsOptions().listInternal(true).timeoutMs(timeoutMs);
        Map<String, TopicListing> topicListing = fromAnyBroker(
                () -> Connection.get(admin.listTopics(topicOptions).namesToListings()));
        PartialResults results = new PartialResults((long) REQUEST_TIMEOUTS * timeoutMs);
        Set<String> listedTopics = topicListing.keySet();
        ListTransactionsOptions transactionOptions = new ListTransactionsOptions().timeoutMs(timeoutMs);
        ListTransactionsResult transactionResult = admin.listTransactions(transactionOptions);
        ListGroupsResult groupListing = admin.listGroups(new ListGroupsOptions().timeoutMs(timeoutMs));
        // For each listing, the Admin client first asks one broker for the list of brokers, and it may choose a silent
        // broker. Such a listing is repeated once, when no other request keeps the responsive brokers busy.
        boolean missedGroups = Connection.get(groupListing.valid()).isEmpty()
                && !Connection.get(groupListing.errors()).isEmpty();
        TransactionListings transactionListing = TransactionListings.await(transactionResult);
        if (transactionListing.missedBrokers()) {
            transactionListing = TransactionListings.await(admin.listTransactions(transactionOptions));
        }
        // The listings have closed the connections to silent brokers, so later requests prefer the other brokers.
        clock.ask(admin);
        clock.note().ifPresent(results::add);
        Set<Integer> silent = new TreeSet<>();
        List<Transaction> transactions = transactions(admin, transactionListing, silent, results);
        brokers.stream()
                .filter(broker -> silent.contains(broker.id()))
                .forEach(broker -> results.add(new CoverageGap(
                        CoverageGap.Kind.UNAVAILABLE,
                        "Broker " + broker.id() + " (" + Quoted.text(broker.host()) + ":" + broker.port()
                                + ") did not answer within " + timeoutMs / 1000
                                + " s. Its groups, partitions and transactions are not checked.")));
        if (missedGroups) {
            groupListing = admin.listGroups(new ListGroupsOptions().timeoutMs(timeoutMs));
        }
        Listing listing = listGroups(groupListing, !silent.isEmpty(), results);
        permissions
                .check(
                        admin,
                        listedTopics,
                        listing.complete()
                                && Connection.get(groupListing.valid()).isEmpty(),
                        transactionListing.isComplete() && transactions.isEmpty())
                .ifPresent(results::add);

        Set<String> inactive = inactiveUnlessDue(request);
        Set<String> deferredGroups = new HashSet<>();
        Map<String, GroupType> dueGroups = new HashMap<>();
        knownGroups.forEach((id, type) -> {
            GroupState state = listing.states().get(id);
            boolean deferred = request.focus() != null
                    ? !request.focus().contains(id)
                    : state == GroupState.EMPTY && inactive.contains(id);
            if (deferred) {
                deferredGroups.add(id);
            } else if (state != null || listing.complete()) {
                dueGroups.put(id, type);
            }
        });
        // The order of reads is log start, committed offset, end offset. Otherwise, records that are consumed and
        // deleted between two reads would look lost, and lag could be negative.
        boolean onlyUsed = request.focus() != null && !request.describeProducers();
        topicListing.values().stream()
                .filter(topic -> !topic.isInternal() || request.internalTopics())
                .forEach(topic -> knownTopics.add(topic.name()));
        Set<String> expected = knownTopics.stream()
                .filter(name -> selection.topics().selects(name) && (!onlyUsed || usedTopics.contains(name)))
                .collect(Collectors.toSet());
        TopicSampler.StartOffsets starts = TopicSampler.readStarts(admin, results, expected, knownTopics, silent);
        GroupSampler groupSampler = new GroupSampler(admin, results, malformedGroups);
        List<GroupSample> groups = groupSampler.sample(dueGroups);
        knownGroups.keySet().removeAll(groupSampler.deleted());
        malformedGroups.retainAll(knownGroups.keySet());

        long timeMs = sampleTimeMs();
        // Kafka's internal topics are of interest only if a group consumes them, as some monitoring tools do.
        Set<String> consumed = topicsOf(groups, List.of());
        topicListing.values().stream()
                .filter(topic -> topic.isInternal() && consumed.contains(topic.name()))
                .forEach(topic -> knownTopics.add(topic.name()));
        // If an assigned topic is not listed, only describing it shows whether it was deleted or the permission is
        // missing.
        Set<String> unlisted = groups.stream()
                .flatMap(group -> group.members().stream())
                .flatMap(member -> member.assignment().stream())
                .map(TopicPartition::topic)
                .filter(name -> !knownTopics.contains(name))
                .collect(Collectors.toSet());
        knownTopics.addAll(unlisted);
        usedTopics = topicsOf(groups, transactions);
        Map<Boolean, Set<String>> topicsByDue = knownTopics.stream()
                .filter(selection.topics()::selects)
                .collect(Collectors.partitioningBy(
                        name -> !onlyUsed || usedTopics.contains(name) || !listedTopics.contains(name),
                        Collectors.toSet()));
        List<TopicSample> topics = topicSampler.sample(
                admin,
                results,
                topicsByDue.getOrDefault(true, Set.of()),
                starts,
                knownTopics,
                silent,
                groups,
                request.describeProducers());
        knownTopics.removeIf(
                name -> !listedTopics.contains(name) && !selection.topics().selects(name));
        Set<String> topicNames = Set.copyOf(knownTopics);
        // Members can invent assignments, so these names are not kept.
        knownTopics.removeAll(unlisted);
        // Connections that are still open keep working, so a failure of the others looks like a silent broker.
        if (results.gaps().stream().anyMatch(gap -> gap.kind() == CoverageGap.Kind.UNAVAILABLE)
                && ticketCache.hasExpired()) {
            results.add(new CoverageGap(
                    CoverageGap.Kind.UNAVAILABLE,
                    "The Kerberos ticket has expired, so new connections cannot be authenticated. Run kinit."));
        }
        return new ClusterSample(
                timeMs,
                Set.copyOf(knownGroups.keySet()),
                GroupSampler.withExistingPartitions(groups, topics),
                topicNames,
                topics,
                transactions,
                results.gaps(),
                null,
                Objects.requireNonNullElse(Connection.get(cluster.clusterId()), ""),
                new GroupsAndTopics(deferredGroups, topicsByDue.getOrDefault(false, Set.of())),
                selection,
                brokers.stream().map(ClusterSampler::broker).toList());
    }

    /**
     * Repeats a request once if it times out. The Admin client can spend the whole timeout on its open connection to a
     * silent broker. It then closes that connection, and chooses another broker.
     */
    private static <T> T fromAnyBroker(Supplier<T> request) {
        try {
            return request.get();
        } catch (TimeoutException e) {
            return request.get();
        }
    }

    /**
     * Returns the time of a sample. After a clock step, the model discards its history, so everything is read again.
     */
    private long sampleTimeMs() {
        long nowMs = clock.millis();
        if (steps.stepTo(nowMs) != 0) {
            topicSampler.close();
            topicSampler = new TopicSampler(connection, clock);
            rareSampleMs = 0;
        }
        return nowMs;
    }

    private static BrokerSample broker(Node node) {
        return new BrokerSample(node.id(), node.host(), node.port(), Objects.requireNonNullElse(node.rack(), ""));
    }

    private Set<String> inactiveUnlessDue(Request request) {
        if (Math.abs(clock.millis() - rareSampleMs) < RARE_PERIOD_MS) {
            return request.inactiveGroups();
        }
        rareSampleMs = clock.millis();
        return Set.of();
    }

    private Listing listGroups(ListGroupsResult listing, boolean isBrokerSilent, PartialResults results) {
        Map<String, GroupState> states = new HashMap<>();
        for (GroupListing group : Connection.get(listing.valid())) {
            GroupType type = group.type().orElse(GroupType.CLASSIC);
            // Classic groups of other protocols, such as Connect's workers, consume nothing.
            boolean consumes = type != GroupType.CLASSIC
                    || group.protocol().isEmpty()
                    || group.protocol().equals("consumer");
            // Kafka accepts a commit with an empty group id, but rejects a request to describe that group.
            if (consumes && !group.groupId().isEmpty() && selection.groups().selects(group.groupId())) {
                knownGroups.put(group.groupId(), type);
                states.put(group.groupId(), group.groupState().orElse(GroupState.UNKNOWN));
            } else {
                knownGroups.remove(group.groupId());
            }
        }
        Collection<Throwable> failures = Connection.get(listing.errors());
        PartialResults.anyUnsupported(failures)
                .ifPresent(failure ->
                        results.add(CoverageGap.unsupported(CoverageGap.Kind.NO_GROUP_LISTING, "groups", failure)));
        failures.stream()
                .filter(failure -> !PartialResults.isUnsupported(failure))
                .filter(failure -> !(isBrokerSilent && failure instanceof TimeoutException))
                .forEach(failure -> results.failed("the groups of a broker", failure));
        return new Listing(states, failures.isEmpty());
    }

    /** Returns the transactions, and adds the brokers that did not answer to {@code silent}. */
    private List<Transaction> transactions(
            Admin admin, TransactionListings listing, Set<Integer> silent, PartialResults results) {
        if (listing.lookupFailure() != null) {
            results.failed("the transactions", listing.lookupFailure());
        }
        Map<String, Transaction> all = new TreeMap<>();
        for (Collection<TransactionListing> ofBroker : listing.ofBrokers()) {
            ofBroker.forEach(each -> all.put(
                    each.transactionalId(),
                    new Transaction(each.transactionalId(), each.state(), each.producerId(), 0, 0, List.of())));
        }
        listing.failures().forEach((broker, failure) -> {
            if (failure instanceof TimeoutException) {
                silent.add(broker);
            } else if (PartialResults.isUnsupported(failure)) {
                results.add(CoverageGap.unsupported(CoverageGap.Kind.NO_TRANSACTION_LISTING, "transactions", failure));
            } else if (TransactionListings.isNotConnected(failure)) {
                results.failed(
                        "the transactions of broker " + broker, new KafkaException("the broker is not connected."));
            } else {
                results.failed("the transactions of broker " + broker, failure);
            }
        });
        List<String> open = all.values().stream()
                .filter(each -> OPEN.contains(each.state()))
                .map(Transaction::id)
                .toList();
        results.required(
                        "the transaction",
                        PartialResults.byKey(
                                open,
                                admin.describeTransactions(open, results.timed(new DescribeTransactionsOptions()))
                                        ::description))
                .forEach((id, each) -> all.put(id, transaction(id, each)));
        return List.copyOf(all.values());
    }

    private Transaction transaction(String id, TransactionDescription description) {
        OptionalLong startMs = description.transactionStartTimeMs();
        boolean open = OPEN.contains(description.state()) && startMs.isPresent();
        return new Transaction(
                id,
                description.state(),
                description.producerId(),
                open ? startMs.getAsLong() + clock.aheadMs() : 0,
                open ? description.transactionTimeoutMs() : 0,
                description.topicPartitions().stream()
                        .filter(partition -> selection.topics().selects(partition.topic()))
                        .toList());
    }

    private static Set<String> topicsOf(List<GroupSample> groups, List<Transaction> transactions) {
        Set<String> topics = new HashSet<>();
        Consumer<TopicPartition> add = partition -> topics.add(partition.topic());
        for (GroupSample group : groups) {
            group.committed().keySet().forEach(add);
            group.members().forEach(member -> member.assignment().forEach(add));
        }
        transactions.forEach(transaction -> transaction.partitions().forEach(add));
        return topics;
    }

    @Override
    public void close() {
        topicSampler.close();
        if (client != null) {
            client.close(Duration.ZERO);
            client = null;
        }
    }
}
