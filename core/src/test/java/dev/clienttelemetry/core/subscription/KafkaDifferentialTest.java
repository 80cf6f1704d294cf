/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsRequest;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.ClientMetricsManager;
import org.apache.kafka.server.metrics.ClientMetricsConfigs;
import org.junit.jupiter.api.Test;

/**
 * Compares the subscription model with Apache Kafka's own classes on generated input. There are only three differences:
 * redundant prefixes are removed, the SubscriptionId has another value, and a match has a step limit, which the
 * generated values do not reach.
 */
class KafkaDifferentialTest {
    /**
     * Closing Apache Kafka's class waits about 20 ms for one of its threads, which would be nearly all the time of a
     * run.
     */
    private static final ExecutorService CLOSING = Executors.newFixedThreadPool(4, r -> {
        Thread thread = new Thread(r, "closing");
        thread.setDaemon(true);
        return thread;
    });

    private static final List<String> PREFIXES = List.of(
            "*",
            "org.apache.kafka.",
            "org.apache.kafka.producer.",
            "org.apache.kafka.producer.record",
            "org.apache.kafka.consumer.",
            "org.apache.kafka.consumer.fetch.manager.",
            "a",
            "ab",
            "b*");
    private static final List<String> REGEXES = List.of(
            ".*",
            "a.*",
            "a",
            "b",
            "apache-kafka-java",
            "[ab]+",
            "(?i)A",
            "librdkafka|sarama",
            "unknown",
            "4\\..*",
            "127\\.0\\.0\\.1",
            "^a$",
            "",
            "\\d+",
            "(a",
            "[",
            "a{2}",
            "*",
            "\\x2C",
            "a=b",
            "=",
            "a==",
            " a ");
    private static final List<String> REGEX_CHARACTERS = List.of("ab.*[](){}|\\=, ^$?+".split(""));
    private static final List<String> KEYS = List.of(
            "client_instance_id",
            "client_id",
            "client_software_name",
            "client_software_version",
            "client_source_address",
            "client_source_port",
            "client_ids",
            "CLIENT_ID",
            "",
            " client_id ");
    private static final List<String> ODD_INTERVALS = List.of(
            "99",
            "100",
            "3600000",
            "3600001",
            "0",
            "-1",
            "1e3",
            "",
            " 500 ",
            "+500",
            "2147483648",
            "0x64",
            "５００",
            "500\n");
    private static final List<String> NAMES =
            List.of("a", "b", "ab", "aa", "A", "", "apache-kafka-java", "librdkafka", "unknown", "a\nb");

    private record Pushing(Uuid id, Client client) {}

    @Property(runs = 8000)
    void acceptsAndRejectsTheSameSubscriptionsAsKafka(Generator random) {
        Map<String, String> config = config(random);
        assertThat(accepted(config)).as("%s", config).isEqualTo(acceptedByKafka(config));
    }

    @Property(runs = 1500)
    void requestsTheSameMetricsAsKafka(Generator random) throws Exception {
        Pushing pushing = pushing(random);
        List<Subscription> subscriptions = new ArrayList<>();
        ClientMetricsManager kafka = new ClientMetricsManager(null, 1 << 20, Time.SYSTEM, new Metrics());
        try {
            for (Map<String, String> config : validConfigs(random)) {
                // An update without properties deletes the subscription.
                if (accepted(config) && !config.isEmpty()) {
                    String name = "s" + subscriptions.size();
                    subscriptions.add(Subscription.fromConfig(name, config));
                    Properties properties = new Properties();
                    properties.putAll(config);
                    kafka.updateSubscription(name, properties);
                }
            }
            GetTelemetrySubscriptionsResponse response = kafka.processGetTelemetrySubscriptionRequest(
                    new GetTelemetrySubscriptionsRequest.Builder(
                                    new GetTelemetrySubscriptionsRequestData().setClientInstanceId(pushing.id()), true)
                            .build(),
                    context(pushing.client()));
            CompiledSubscription ours = new SubscriptionSet(subscriptions).compile(pushing.id(), pushing.client());

            Set<String> requested = new HashSet<>(response.data().requestedMetrics());
            assertThat(new HashSet<>(ours.metrics())).isEqualTo(withoutCovered(requested));
            assertThat(ours.intervalMs()).isEqualTo(response.data().pushIntervalMs());
        } finally {
            CLOSING.execute(() -> Utils.closeQuietly(kafka, "Apache Kafka's own class"));
        }
    }

    @Test
    void theGeneratedDataReachesBothOutcomes() {
        Generator random = new Generator(1);
        int accepted = 0;
        int askedForMetrics = 0;
        for (int i = 0; i < 500; i++) {
            accepted += acceptedByKafka(config(random)) ? 1 : 0;
            Pushing pushing = pushing(random);
            boolean asked = validConfigs(random).stream()
                    .map(config -> Subscription.fromConfig("name", config))
                    .anyMatch(each -> !each.metrics().isEmpty() && each.matches(pushing.id(), pushing.client()));
            askedForMetrics += asked ? 1 : 0;
        }

        assertThat(accepted).isBetween(100, 400);
        assertThat(askedForMetrics).isBetween(75, 425);
    }

    private static List<Map<String, String>> validConfigs(Generator random) {
        return random.list(0, 5, () -> random.until(() -> config(random), KafkaDifferentialTest::acceptedByKafka));
    }

    private static Map<String, String> config(Generator random) {
        Map<String, String> config = new LinkedHashMap<>();
        random.maybe(0.9, () -> config.put("metrics", metrics(random)));
        random.maybe(0.7, () -> config.put("interval.ms", interval(random)));
        random.maybe(0.7, () -> config.put("match", String.join(",", random.list(0, 3, () -> selector(random)))));
        random.maybe(0.06, () -> config.put(random.oneOf("interval", "Metrics"), "1"));
        return config;
    }

    private static String metrics(Generator random) {
        String comma = random.chance(0.85) ? "," : random.oneOf(",", " , ", ",,", "\n,");
        return String.join(
                comma,
                random.list(0, 3, () -> random.chance(0.9) ? random.oneOf(PREFIXES) : random.text(4, 0, 0xFFFF)));
    }

    private static String interval(Generator random) {
        return random.chance(0.8) ? String.valueOf(random.between(100, 3_600_000)) : random.oneOf(ODD_INTERVALS);
    }

    private static String selector(Generator random) {
        String key = random.oneOf(random.chance(0.9) ? KEYS.subList(0, 6) : KEYS);
        String equals = random.chance(0.95) ? "=" : random.oneOf(" = ", ":", "==", "");
        String regex =
                switch (random.weighted(6, 1, 1)) {
                    case 0 -> random.oneOf(REGEXES.subList(0, 12));
                    case 1 -> random.oneOf(REGEXES);
                    default -> String.join("", random.list(0, 6, () -> random.oneOf(REGEX_CHARACTERS)));
                };
        return key + equals + regex;
    }

    private static Pushing pushing(Generator random) {
        return new Pushing(
                new Uuid(random.anyLong() | 2, random.anyLong()),
                new Client(
                        random.chance(0.1) ? null : random.oneOf(NAMES),
                        random.oneOf(NAMES),
                        random.oneOf("4.4.0", "2.5.0", "unknown", "a", ""),
                        hostAddress(random.oneOf("127.0.0.1", "10.1.2.3", "2001:db8::1")),
                        Integer.toString(random.between(1, 65535)),
                        null,
                        null,
                        null));
    }

    private static Set<String> withoutCovered(Set<String> prefixes) {
        Set<String> kept = new HashSet<>(prefixes);
        kept.removeIf(p -> prefixes.stream().anyMatch(q -> !q.equals(p) && p.startsWith(q)));
        return kept;
    }

    private static boolean acceptedByKafka(Map<String, String> config) {
        try {
            Properties properties = new Properties();
            properties.putAll(config);
            ClientMetricsConfigs.validate("name", properties);
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    private static boolean accepted(Map<String, String> config) {
        try {
            Subscription.fromConfig("name", config);
            return true;
        } catch (InvalidSubscriptionException e) {
            return false;
        }
    }

    private static String hostAddress(String address) {
        return address(address).getHostAddress();
    }

    private static InetAddress address(String address) {
        try {
            return InetAddress.getByName(address);
        } catch (java.net.UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private static RequestContext context(Client client) {
        return new RequestContext(
                new RequestHeader(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, (short) 0, client.clientId(), 1),
                "connection",
                address(client.sourceAddress()),
                Optional.of(Integer.parseInt(client.sourcePort())),
                KafkaPrincipal.ANONYMOUS,
                ListenerName.normalised("PLAINTEXT"),
                SecurityProtocol.PLAINTEXT,
                new ClientInformation(client.softwareName(), client.softwareVersion()),
                false,
                Optional.empty());
    }
}
