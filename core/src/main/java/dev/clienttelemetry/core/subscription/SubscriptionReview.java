/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.client.HarmfulVersions;
import dev.clienttelemetry.core.client.HarmfulVersions.Trigger;
import dev.clienttelemetry.core.client.Release;
import dev.clienttelemetry.core.client.Software;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.subscription.ClientMetricNames.ClientType;
import dev.clienttelemetry.core.subscription.SubscriptionWarning.Kind;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Warns about valid subscriptions that can hurt clients or brokers, or have no effect. It reviews the whole set of
 * subscriptions that would be active together.
 */
public final class SubscriptionReview {
    /** The cluster-wide rate of pushes per second above which an interval is considered too short. */
    static final int MAX_PUSHES_PER_SECOND = 200;
    /** How many clients are assumed if the number is unknown. */
    static final int ASSUMED_CLIENTS = 1_000;

    /**
     * The step limit for trial matches. The software names and versions that are tried are short, so a match that takes
     * more steps counts as no match.
     */
    private static final int MAX_STEPS = 10_000;

    private static final String STREAMS_PREFIX = "org.apache.kafka.stream.";
    private static final List<String> JAVA_NAME = List.of(Software.JAVA);
    private static final List<String> JAVA_VERSIONS = List.of("3.7.0", "3.9.2", "4.0.0", "4.2.2", "4.4.0");
    /** The clients that treat {@code *} as a literal prefix. */
    private static final List<String> NAMES_WITHOUT_STAR = List.of("kgo", "dekaf");

    private static final List<String> LIBRDKAFKA_NAMES = List.of(
            "librdkafka",
            "confluent-kafka-python",
            "confluent-kafka-go",
            "confluent-kafka-dotnet",
            "confluent-kafka-javascript");
    /**
     * The librdkafka versions that fail if a subscription requests only metrics that they do not have, or several
     * prefixes.
     */
    private static final List<String> LIBRDKAFKA_VERSIONS = affectedReleases(Software.LIBRDKAFKA, Trigger.SUBSCRIPTION)
            .flatMap(release -> Stream.of(release.toString(), "1.0.0-librdkafka-" + release))
            .toList();
    /** A UUID with or without dashes. */
    private static final Pattern HEXADECIMAL_ID =
            Pattern.compile("\\p{XDigit}{8}(-?\\p{XDigit}{4}){3}-?\\p{XDigit}{12}");

    private static final String RECOMMENDED = "Add the selectors of the recommended client-metrics.yaml";

    private final long clients;
    private final IncludedMetrics included;
    private final ClientMetricNames names = ClientMetricNames.load();
    private final List<SubscriptionWarning> warnings = new ArrayList<>();
    /**
     * The prefixes requested from old librdkafka clients, grouped by the selectors that do not concern the client
     * software.
     */
    private final Map<Set<MatchSelector>, Set<String>> librdkafkaPrefixes = new HashMap<>();

    private SubscriptionReview(SubscriptionSet set, long clients, IncludedMetrics included) {
        this.clients = clients;
        this.included = included;
        for (Subscription subscription : set.subscriptions()) {
            if (matchesOldLibrdkafka(subscription)) {
                librdkafkaPrefixes
                        .computeIfAbsent(otherSelectors(subscription), selectors -> new HashSet<>())
                        .addAll(subscription.metrics());
            }
        }
    }

    /** Reviews a set without knowing which metrics the brokers include, so only reserved prefixes count as dropped. */
    public static List<SubscriptionWarning> of(SubscriptionSet set, long clients) {
        return of(set, clients, IncludedMetrics.ALL);
    }

    /**
     * Reviews a set.
     *
     * @param set all subscriptions that would be active together
     * @param clients how many clients the cluster has, 0 if unknown
     * @param included the metrics that are exported
     * @return the warnings, by subscription name
     */
    public static List<SubscriptionWarning> of(SubscriptionSet set, long clients, IncludedMetrics included) {
        SubscriptionReview review = new SubscriptionReview(set, clients, included);
        set.subscriptions().forEach(review::review);
        return review.warnings;
    }

    private void review(Subscription subscription) {
        length(subscription);
        patterns(subscription);
        globs(subscription);
        instanceIds(subscription);
        interval(subscription);
        metrics(subscription);
        inclusion(subscription);
        allMetrics(subscription);
        librdkafka(subscription);
        javaVersions(subscription);
        streams(subscription);
        load(subscription);
    }

    private void warn(Subscription subscription, Kind kind, String reason, String remedy) {
        warnings.add(new SubscriptionWarning(subscription.name(), kind, reason, remedy));
    }

    private void length(Subscription subscription) {
        OverlongText.in(subscription)
                .ifPresent(text -> warn(subscription, Kind.TOO_LONG, text.reason(), text.remedy()));
    }

    private void patterns(Subscription subscription) {
        for (MatchSelector selector : subscription.match()) {
            boolean clientChoosesTheLength =
                    switch (selector.attribute()) {
                        case CLIENT_ID, CLIENT_SOFTWARE_NAME, CLIENT_SOFTWARE_VERSION -> true;
                        case CLIENT_INSTANCE_ID, CLIENT_SOURCE_ADDRESS, CLIENT_SOURCE_PORT -> false;
                    };
            if (clientChoosesTheLength && UnboundedQuantifiers.areTooMany(selector.regex())) {
                warn(
                        subscription,
                        Kind.OPEN_PATTERN,
                        "'" + Quoted.text(selector.regex()) + "' has more than two unbounded quantifiers (*, +), or one"
                                + " inside another, so a client can keep a broker's thread busy with a long "
                                + selector.attribute().key(),
                        "Use fewer of them, and begin the expression with literal text.");
            }
        }
    }

    private void globs(Subscription subscription) {
        for (MatchSelector selector : subscription.match()) {
            MistakenGlob.find(selector.regex())
                    .ifPresent(glob -> warn(
                            subscription,
                            Kind.GLOB,
                            "the " + selector.attribute().key() + " " + glob.reason(),
                            glob.remedy()));
        }
    }

    private void instanceIds(Subscription subscription) {
        subscription.match().stream()
                .filter(selector -> selector.attribute() == ClientAttribute.CLIENT_INSTANCE_ID)
                .flatMap(selector -> HEXADECIMAL_ID.matcher(selector.regex()).results())
                .forEach(id -> warn(
                        subscription,
                        Kind.HEXADECIMAL_ID,
                        "the client_instance_id '" + id.group()
                                + "' never matches, because Kafka compares the id in Base64",
                        "Write it as '" + base64(id.group()) + "'."));
    }

    private static String base64(String hexadecimalId) {
        byte[] id = HexFormat.of().parseHex(hexadecimalId.replace("-", ""));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(id);
    }

    private void interval(Subscription subscription) {
        if (subscription.intervalMs().orElse(0) > Subscription.DEFAULT_INTERVAL_MS) {
            warn(
                    subscription,
                    Kind.LONG_INTERVAL,
                    "an interval of " + subscription.intervalMs().getAsInt() + " ms never takes effect",
                    "Brokers limit the interval to " + Subscription.DEFAULT_INTERVAL_MS + " ms (5m).");
        }
    }

    private void metrics(Subscription subscription) {
        if (subscription.metrics().isEmpty()) {
            warn(
                    subscription,
                    Kind.NO_METRICS,
                    "it asks for no metrics, but its interval applies to every client that it matches",
                    "Add metrics, or remove it.");
        }
        for (String prefix : subscription.metrics()) {
            if (!names.has(prefix)) {
                warn(
                        subscription,
                        Kind.UNKNOWN_METRIC,
                        "no known client has a metric that begins with '" + Quoted.text(prefix) + "'",
                        correctionOf(prefix)
                                + "'client-metrics list-metrics' shows the known names. Metrics that an application"
                                + " registers are not among them.");
            }
        }
    }

    /** Returns a sentence that corrects an unknown prefix, followed by a space, or an empty string. */
    private String correctionOf(String prefix) {
        if (prefix.endsWith(Subscription.ALL_METRICS)) {
            return "Remove the *, which clients take literally at the end of a prefix. ";
        }
        String nearest = names.nearest(prefix);
        return nearest == null ? "" : "Did you mean '" + nearest + "'? ";
    }

    private void inclusion(Subscription subscription) {
        for (String prefix : subscription.metrics()) {
            if (!prefix.equals(Subscription.ALL_METRICS) && !included.includesAnyOf(prefix)) {
                warn(
                        subscription,
                        Kind.NOT_INCLUDED,
                        "it requests '" + Quoted.text(prefix) + "', but these metrics are dropped",
                        IncludedMetrics.isReserved(prefix)
                                ? "The prefixes " + IncludedMetrics.RESERVED_PREFIXES
                                        + " are reserved, so request another one."
                                : "Add the prefix to " + IncludedMetrics.KEY + ", or remove it from the subscription.");
            }
        }
    }

    private void allMetrics(Subscription subscription) {
        if (subscription.metrics().contains(Subscription.ALL_METRICS)
                && matchesAny(subscription, ClientAttribute.CLIENT_SOFTWARE_NAME, NAMES_WITHOUT_STAR)) {
            warn(
                    subscription,
                    Kind.ALL_METRICS,
                    "clients such as franz-go and Dekaf treat '*' as a literal prefix and push nothing, not even"
                            + " the metrics of other subscriptions that match them",
                    "Ask for 'org.apache.kafka.' instead.");
        }
    }

    private void librdkafka(Subscription subscription) {
        if (subscription.metrics().isEmpty() || !matchesOldLibrdkafka(subscription)) {
            return;
        }
        List<String> without = new ArrayList<>();
        if (subscription.metrics().stream().noneMatch(p -> names.has(ClientType.LIBRDKAFKA_CONSUMER, p))) {
            without.add("consumers");
        }
        if (subscription.metrics().stream().noneMatch(p -> names.has(ClientType.LIBRDKAFKA_PRODUCER, p))) {
            without.add("producers");
        }
        if (!without.isEmpty()) {
            warn(
                    subscription,
                    Kind.LIBRDKAFKA,
                    "it asks librdkafka's " + String.join(" and ", without)
                            + " only for metrics that they do not have. In that case librdkafka 2.5.0 to 2.5.2 aborts"
                            + " its process, and 2.5.3 to 2.10.0 loses its connection at every push",
                    RECOMMENDED + ", or ask only for the prefix 'org.apache.kafka.'.");
        }
        // Subscriptions with different selectors may match different clients, but those without selectors match these
        // clients too.
        Set<String> prefixes = new HashSet<>(librdkafkaPrefixes.get(otherSelectors(subscription)));
        prefixes.addAll(librdkafkaPrefixes.getOrDefault(Set.of(), Set.of()));
        // If '*' is one of the prefixes, the broker requests only '*'.
        if (prefixes.size() > 1 && !prefixes.contains(Subscription.ALL_METRICS)) {
            warn(
                    subscription,
                    Kind.SEVERAL_PREFIXES,
                    "it matches librdkafka 2.5.0 to 2.10.0, which uses only the last of several requested prefixes",
                    RECOMMENDED + ", or ask for one prefix that covers all, such as 'org.apache.kafka.'.");
        }
    }

    private void javaVersions(Subscription subscription) {
        if (subscription.metrics().isEmpty()
                || !matchesAny(subscription, ClientAttribute.CLIENT_SOFTWARE_NAME, JAVA_NAME)) {
            return;
        }
        javaDefect(subscription, Trigger.SUBSCRIPTION)
                .or(() -> unknownJavaVersion(subscription))
                .ifPresent(reason -> warn(subscription, Kind.JAVA_VERSION, reason, RECOMMENDED + "."));
        if (!subscription.name().endsWith(HarmfulVersions.OPT_IN_SUFFIX)) {
            String remedy = RECOMMENDED + ". If all these clients can load zstd, end the subscription's name with '"
                    + HarmfulVersions.OPT_IN_SUFFIX + "'.";
            javaDefect(subscription, Trigger.ZSTD).ifPresent(reason -> warn(subscription, Kind.ZSTD, reason, remedy));
        }
    }

    private static Optional<String> unknownJavaVersion(Subscription subscription) {
        return matchesAny(subscription, ClientAttribute.CLIENT_SOFTWARE_VERSION, List.of("unknown"))
                ? Optional.of("it matches a Java client with the version 'unknown', which "
                        + HarmfulVersions.UNKNOWN_VERSION_RISK)
                : Optional.empty();
    }

    /** Describes the first release or vendor build that the subscription matches, and that has a defect with this trigger. */
    private static Optional<String> javaDefect(Subscription subscription, Trigger trigger) {
        return affectedReleases(Software.JAVA, trigger)
                .flatMap(release ->
                        Stream.concat(Stream.of(release.toString(), release + "-1"), release.confluentVersions()))
                .distinct()
                .filter(version -> matchesAny(subscription, ClientAttribute.CLIENT_SOFTWARE_VERSION, List.of(version)))
                .flatMap(version -> HarmfulVersions.causedBy(trigger, new Software(Software.JAVA, version)).stream()
                        .map(defect ->
                                "among others, it matches the Java client " + version + ", which " + defect.text()))
                .findFirst();
    }

    /**
     * Returns the releases that a subscription can break, considering the first four patch releases of each minor
     * version.
     */
    private static Stream<Release> affectedReleases(String software, Trigger trigger) {
        return HarmfulVersions.all().stream()
                .filter(defect -> defect.software().equals(software) && defect.trigger() == trigger)
                .flatMap(defect -> IntStream.range(
                                0, 4 * (Release.of(defect.last()).minor() + 1))
                        .mapToObj(i -> new Release(Release.of(defect.last()).major(), i / 4, i % 4))
                        .filter(defect::affects));
    }

    private static Set<MatchSelector> otherSelectors(Subscription subscription) {
        return subscription.match().stream()
                .filter(selector -> !isOnSoftware(selector) && !matchesEverything(selector))
                .collect(Collectors.toSet());
    }

    private static boolean isOnSoftware(MatchSelector selector) {
        return selector.attribute() == ClientAttribute.CLIENT_SOFTWARE_NAME
                || selector.attribute() == ClientAttribute.CLIENT_SOFTWARE_VERSION;
    }

    private static boolean matchesEverything(MatchSelector selector) {
        return selector.regex().equals(".*") || selector.regex().equals(".+");
    }

    private static boolean matchesOldLibrdkafka(Subscription subscription) {
        return matchesAny(subscription, ClientAttribute.CLIENT_SOFTWARE_NAME, LIBRDKAFKA_NAMES)
                && matchesAny(subscription, ClientAttribute.CLIENT_SOFTWARE_VERSION, LIBRDKAFKA_VERSIONS);
    }

    /** Returns whether the selectors on an attribute match at least one of the given values. */
    private static boolean matchesAny(Subscription subscription, ClientAttribute attribute, List<String> values) {
        return values.stream().anyMatch(value -> subscription.match().stream()
                .filter(selector -> selector.attribute() == attribute)
                .allMatch(selector -> selector.test(value, MAX_STEPS) == MatchSelector.Outcome.MATCH));
    }

    private void streams(Subscription subscription) {
        if (!matchesAny(subscription, ClientAttribute.CLIENT_SOFTWARE_NAME, JAVA_NAME)
                || !matchesAny(subscription, ClientAttribute.CLIENT_SOFTWARE_VERSION, JAVA_VERSIONS)) {
            return;
        }
        for (String prefix : subscription.metrics()) {
            if (prefix.equals(Subscription.ALL_METRICS) || STREAMS_PREFIX.startsWith(prefix)) {
                warn(
                        subscription,
                        Kind.BROAD,
                        "'" + Quoted.text(prefix)
                                + "' asks Kafka Streams for all of its metrics. A client whose decompressed push is larger"
                                + " than telemetry.max.bytes (1 MiB by default) never pushes again on Kafka 4.2.2, 4.3.1,"
                                + " 4.4.0 and later",
                        "Ask for the groups that you need, such as org.apache.kafka.consumer., or increase"
                                + " telemetry.max.bytes.");
                return;
            }
        }
    }

    private void load(Subscription subscription) {
        if (!otherSelectors(subscription).isEmpty()) {
            return;
        }
        long pushing = clients > 0 ? clients : ASSUMED_CLIENTS;
        double pushes = pushing * 1000.0 / subscription.effectiveIntervalMs();
        if (pushes > MAX_PUSHES_PER_SECOND) {
            long bearable = (long) Math.ceil(pushing * 1000.0 / MAX_PUSHES_PER_SECOND);
            warn(
                    subscription,
                    Kind.LOAD,
                    String.format(
                            Locale.ROOT,
                            "%d clients%s that push every %d ms cause %.0f pushes per second",
                            pushing,
                            clients > 0 ? "" : " (assumed)",
                            subscription.effectiveIntervalMs(),
                            pushes),
                    "Use an interval of at least " + Math.min(bearable, Subscription.DEFAULT_INTERVAL_MS)
                            + " ms, or a selector for fewer clients.");
        }
    }
}
