/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import dev.clienttelemetry.application.ApplicationSettings;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.name.MetricPrefixes;
import dev.clienttelemetry.core.subscription.ClientMetricNames;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds mistakes in the lists of metric prefixes, and returns the text of a warning that follows the entry. An unknown
 * name is not a mistake, because applications have their own metrics.
 */
final class MetricPrefixReview {
    /** A prefix that is shorter than this, such as {@code org_}, can be an application's own. */
    private static final String KAFKA_NAMESPACE = "org.apache";

    /** These words identify a standard prefix even without Kafka's namespace, unlike a word such as {@code app}. */
    private static final List<String> CLIENT_ROLES = List.of("producer.", "consumer.");

    private static final Pattern SEPARATORS = Pattern.compile("[._:/-]+");

    /** The exported name of an application metric that is derived from a client metric, spelled with dots. */
    private static final Pattern APPLICATION_METRIC =
            Pattern.compile("kafka\\.application\\.(?!instances$)(?<name>.+)");

    /** What can follow a client metric's whole name in a backend: an aggregate, or only the dot before it. */
    private static final Pattern AGGREGATE =
            Pattern.compile("\\.(total|min|max|avg|samples|histogram(\\.bucket|\\.count|\\.sum)?)?$");

    private final ClientMetricNames known = ClientMetricNames.load();
    private final IncludedMetrics included;

    MetricPrefixReview(IncludedMetrics included) {
        this.included = included;
    }

    /** Reviews an entry of {@code applications.metrics}. */
    Optional<String> ofPrefixOrDefault(String entry) {
        return FilterEntries.meansDefault(entry)
                ? FilterEntries.expect(entry, ApplicationSettings.DEFAULT_METRICS)
                : ofPrefix(entry);
    }

    /** Reviews an entry of any other list of prefixes. */
    Optional<String> ofPrefix(String entry) {
        if (FilterEntries.meansDefault(entry)) {
            return Optional.of("is a keyword only in " + Keys.APPLICATIONS_METRICS + ". List prefixes instead.");
        }
        String unquoted = FilterEntries.unquoted(entry);
        if (unquoted.equals(MetricPrefixes.WILDCARD)) {
            return FilterEntries.expect(entry, unquoted);
        }
        String prefix = MetricPrefixes.parse(unquoted);
        if (!FilterEntries.canBeName(prefix)) {
            return Optional.of(
                    "is not a prefix of metric names. List literal prefixes, separated by commas, with * only"
                            + " at the end or alone, such as org.apache.kafka.consumer.*");
        }
        String pushed = asPushed(prefix);
        if (IncludedMetrics.isReserved(pushed)) {
            return Optional.of("is reserved, and this setting applies only to the metrics of clients. List the names"
                    + " that clients push, such as org.apache.kafka.consumer.*");
        }
        return FilterEntries.expect(MetricPrefixes.parse(entry), pushed);
    }

    /** Returns a prefix as clients spell it, or unchanged if it is unknown. */
    private String asPushed(String prefix) {
        String dotted = SEPARATORS.matcher(prefix).replaceAll(".");
        Matcher applicationMetric = APPLICATION_METRIC.matcher(dotted);
        if (applicationMetric.matches()) {
            return sourceOfApplicationMetric(applicationMetric.group("name"));
        }
        String name = dotted.toLowerCase(Locale.ROOT);
        if (name.startsWith(KAFKA_NAMESPACE) && known.has(name)) {
            return name;
        }
        if (known.hasWholeName(withoutAggregate(name))) {
            return withoutAggregate(name);
        }
        // The guide's tables omit Kafka's prefix. An included name can be an application's own, however.
        String completed = IncludedMetrics.KAFKA_PREFIX + name;
        boolean standard =
                CLIENT_ROLES.stream().anyMatch(name::startsWith) ? known.has(completed) : known.hasWholeName(completed);
        return standard && !included.includesAnyOf(prefix) ? completed : prefix;
    }

    /** Removes the aggregate from a name, unless that word belongs to the client's name, as in {@code latency.avg}. */
    private String sourceOfApplicationMetric(String name) {
        String stem = withoutAggregate(name);
        return known.has(name) && !known.hasWholeName(stem) ? name : stem;
    }

    private static String withoutAggregate(String name) {
        return AGGREGATE.matcher(name).replaceFirst("");
    }
}
