/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.subscription;

import dev.clienttelemetry.core.subscription.SubscriptionChange;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.util.List;
import java.util.Map;

/** Compares files with a cluster, and reviews the subscriptions that would be active. */
final class Comparison {
    private Comparison() {}

    static ChangeReport of(
            SubscriptionSet wanted, Map<String, Map<String, String>> cluster, boolean prune, ReviewOptions review) {
        List<String> unsupplied = prune
                ? List.of()
                : cluster.keySet().stream()
                        .filter(name -> !wanted.byName().containsKey(name))
                        .toList();
        return new ChangeReport(
                SubscriptionChange.between(wanted, cluster, prune),
                unsupplied,
                review.review(prune ? wanted : wanted.with(cluster)));
    }
}
