/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.ClusterSubscriptions;
import dev.clienttelemetry.core.subscription.SubscriptionChange;
import dev.clienttelemetry.core.subscription.SubscriptionReview;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import dev.clienttelemetry.core.subscription.SubscriptionWarning;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the cluster's subscriptions with the supplied ones. The <em>responsible</em> broker, which is the live broker
 * with the lowest id, applies the differences. The other brokers warn if the differences persist. Not thread-safe.
 */
final class Reconciler {
    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionSynchronizer.class);

    private final String path;
    private final boolean prune;
    private final IncludedMetrics included;
    private final MigrationCheck migration;
    private final SynchronizerMetrics metrics;
    private final Consumer<String> failures;

    /** The names that the source supplies, and those that it has supplied and the cluster may still have. */
    private final Set<String> ownNames = new HashSet<>();
    /** The cluster's other subscriptions, as of the last comparison in which this broker applied its source. */
    private Set<String> otherNames = Set.of();

    private boolean wasResponsible;
    /** The differences that the previous comparison found and left for another broker to apply. */
    private List<SubscriptionChange> awaited = List.of();

    private @Nullable String ownClusterId;
    private LongSupplier clients = () -> 0;
    private @Nullable SubscriptionSet reviewed;
    private long mostClients = 1;
    private List<SubscriptionWarning> warnings = List.of();

    /** The changes that may be made now, and the warning about a migration, if there is one. */
    private record Allowed(
            List<SubscriptionChange> changes, @Nullable String warning) {}

    /**
     * Creates a reconciler that has claimed no subscriptions.
     *
     * @param failures receives the warning of a comparison that needs the operator's attention
     */
    Reconciler(
            String path,
            boolean prune,
            IncludedMetrics included,
            MigrationCheck migration,
            SynchronizerMetrics metrics,
            Consumer<String> failures) {
        this.path = path;
        this.prune = prune;
        this.included = included;
        this.migration = migration;
        this.metrics = metrics;
        this.failures = failures;
    }

    /** Sets what is known only once the broker starts; see {@link SubscriptionSynchronizer#start}. */
    void setBroker(@Nullable String clusterId, LongSupplier pushingClients) {
        ownClusterId = clusterId;
        clients = pushingClients;
    }

    /** Remembers that the source has supplied these subscriptions, so that they are deleted when they leave it. */
    void claim(SubscriptionSet supplied) {
        ownNames.addAll(supplied.byName().keySet());
    }

    /**
     * Compares once, and makes the changes for which this broker is responsible.
     *
     * @return whether the cluster's subscriptions now match the supplied ones
     * @throws ClusterException if a request fails, or the client has reached another cluster
     */
    boolean reconcile(ClusterSubscriptions cluster, SubscriptionSet supplied, int nodeId) throws ClusterException {
        SortedSet<Integer> live = cluster.liveBrokers();
        boolean responsible = !live.isEmpty() && live.first() == nodeId;
        String responsibleId = live.isEmpty() ? "?" : live.first().toString();
        logResponsibleBroker(responsible, responsibleId);
        Map<String, Map<String, String>> present = cluster.read();
        Map<String, Map<String, String>> own = new TreeMap<>();
        Map<String, Map<String, String>> others = new TreeMap<>();
        present.forEach((name, config) -> (prune || ownNames.contains(name) ? own : others).put(name, config));
        List<SubscriptionChange> changes = SubscriptionChange.between(supplied, own, /* prune= */ true);
        Allowed allowed = responsible ? allowed(changes, present.size()) : new Allowed(List.of(), null);
        // This is the last step before a change, because the client can reconnect to another cluster at any time.
        requireOwn(cluster);
        ownNames.removeIf(name -> !own.containsKey(name) && !supplied.byName().containsKey(name));
        metrics.setDrifted(changes.size());
        if (!responsible) {
            leaveTo(responsibleId, changes);
            return changes.isEmpty();
        }
        boolean complete = apply(cluster, allowed, changes.size());
        logOthers(others.keySet());
        // Assume that the clients are spread evenly across the brokers.
        review(supplied.with(others), clients.getAsLong() * live.size());
        return complete;
    }

    private void logResponsibleBroker(boolean responsible, String responsibleId) {
        if (responsible != wasResponsible) {
            wasResponsible = responsible;
            LOG.info(
                    responsible
                            ? "This broker applies subscriptions, because it is the live broker with the lowest id"
                            : "Broker {} applies subscriptions, not this one",
                    responsibleId);
        }
    }

    /** A subscription that left the source while this broker was down looks like one from another tool. */
    private void logOthers(Set<String> names) {
        if (!names.isEmpty() && !names.equals(otherNames)) {
            LOG.info("{}", SynchronizerMessages.notSupplied(path, names));
        }
        otherNames = Set.copyOf(names);
    }

    /** Withholds what could harm a migration from ZooKeeper. Deletions repair a controller that a subscription has stopped. */
    private Allowed allowed(List<SubscriptionChange> changes, int presentCount) {
        List<SubscriptionChange> deletions =
                changes.stream().filter(SubscriptionChange::isDeletion).toList();
        boolean writes = changes.size() > deletions.size();
        boolean someRemain = presentCount > deletions.size();
        try {
            if ((writes || someRemain) && migration.isMigrating()) {
                return new Allowed(
                        deletions,
                        someRemain ? SynchronizerMessages.HARMS_MIGRATION : SynchronizerMessages.AWAITS_MIGRATION);
            }
        } catch (IOException e) {
            if (writes) {
                // The deletions wait too, or a healthy cluster would lose a subscription that was only renamed.
                return new Allowed(List.of(), SynchronizerMessages.migrationUnknown(path, e.getMessage()));
            }
        }
        return new Allowed(changes, null);
    }

    private void requireOwn(ClusterSubscriptions cluster) throws ClusterException {
        if (ownClusterId == null) {
            return;
        }
        String clusterId = cluster.clusterId();
        if (!ownClusterId.equals(clusterId)) {
            throw new ClusterException(SynchronizerMessages.otherCluster(clusterId, ownClusterId), null);
        }
    }

    /**
     * Gives the responsible broker until the next comparison to apply the changes, and warns if it has not. That broker
     * may not have the plugin at all.
     */
    private void leaveTo(String responsibleId, List<SubscriptionChange> changes) {
        if (!changes.isEmpty() && changes.equals(awaited)) {
            failures.accept(SynchronizerMessages.notAppliedBy(responsibleId, path, changes));
        }
        awaited = changes;
    }

    /** Makes the allowed changes, and returns false if it has had to warn. */
    private boolean apply(ClusterSubscriptions cluster, Allowed allowed, long differences) throws ClusterException {
        Map<String, String> rejected = allowed.changes().isEmpty() ? Map.of() : cluster.apply(allowed.changes());
        int accepted = 0;
        for (SubscriptionChange change : allowed.changes()) {
            if (!rejected.containsKey(change.name())) {
                accepted++;
                metrics.recordAppliedChange();
                if (change.isDeletion()) {
                    ownNames.remove(change.name());
                }
                LOG.info("{}", SynchronizerMessages.applied(change));
            }
        }
        // Two separate warnings would alternate, and be logged again for each comparison.
        StringJoiner warning = new StringJoiner(" ");
        if (allowed.warning() != null) {
            warning.add(allowed.warning());
        }
        if (!rejected.isEmpty()) {
            warning.add(SynchronizerMessages.rejected(rejected));
        }
        metrics.setDrifted(differences - accepted);
        if (warning.length() > 0) {
            failures.accept(warning.toString());
        }
        return warning.length() == 0;
    }

    /**
     * Reviews the active subscriptions if they changed or more clients push than before. Each warning is logged only
     * once for as long as it applies.
     */
    private void review(SubscriptionSet active, long pushing) {
        if (active.equals(reviewed) && pushing <= mostClients) {
            return;
        }
        reviewed = active;
        mostClients = Math.max(mostClients, pushing);
        List<SubscriptionWarning> found = SubscriptionReview.of(active, mostClients, included);
        for (SubscriptionWarning warning : found) {
            if (warnings.stream().noneMatch(warning::isSameProblem)) {
                LOG.warn("{}", warning);
            }
        }
        warnings = found;
    }
}
