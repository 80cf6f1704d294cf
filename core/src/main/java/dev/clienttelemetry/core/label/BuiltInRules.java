/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.label;

import dev.clienttelemetry.core.label.ApplicationRules.Match;
import dev.clienttelemetry.core.subscription.MatchBudget;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes the default client ids of common libraries and frameworks. The table in {@code data.md} lists the rules. */
final class BuiltInRules {
    /** The step budget for all rules together, which is enough for an ordinary id of 300 characters. */
    private static final int MAX_STEPS = 20_000;

    private static final String UUID = "(?:\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{XDigit}{32})";

    /**
     * The random suffix that Kubernetes generates, five characters without vowels. Common abbreviations that look the
     * same are excluded.
     */
    private static final String GENERATED = "(?!http|..sql|rdbms)[bcdfghjklmnpqrstvwxz24-9]{5}";

    /** The pod suffix of a Deployment, or that of a CronJob, a Job or a DaemonSet. */
    private static final String POD = "-(?=\\d*[a-f])[0-9a-f]{8,10}-[a-z0-9]{5}|(?:-[0-9bcdf]{6,10})?-" + GENERATED;

    private static final String WITHOUT_SUFFIX = "(.+?)(?:[-_.:]?" + UUID + "|" + POD + ")?(?:-\\d+)?";
    private static final String ADMIN = "-admin";
    private static final String STREAMS_CLIENT =
            "(?:StreamThread-\\d+|StateUpdater-\\d+|GlobalStreamThread)(?:-.+)?|global-consumer";

    /** A Deployment's pod suffix inside an id, as in {@code ${HOSTNAME}-producer}. It changes with each new pod. */
    private static final Pattern INNER_POD = Pattern.compile("-[4-9bcdf]{8,10}-" + GENERATED + "(?=[-_.:][A-Za-z])");

    private static final Pattern UUIDS = Pattern.compile("^" + UUID + "[-_.:]?|[-_.:]?" + UUID);
    private static final Pattern GENERIC_ID =
            Pattern.compile("|(?:producer|consumer(?:-null)?|adminclient)-\\d+|consumer-null-.+"
                    + "|rdkafka(?:#.+)?|kafkajs|kgo|sarama|ruby-kafka|karafka|waterdrop"
                    + "|nestjs-consumer(?:-server|-client)?"
                    + "|(?:kafka-python|aiokafka|faststream)(?:-producer)?-[\\d.]+|KafkaSource--?\\d+-\\d+"
                    + "|" + UUID + "(?:-\\d+)?");
    private static final Pattern MIRROR_MAKER =
            Pattern.compile("[^|]*->[^|]*\\|.+|.+-mm2-(?:.+->.+|configs|offsets|statuses)"
                    + "|connector-.*Mirror(?:Source|Checkpoint|Heartbeat)Connector(?:-\\d+)?");
    private static final Pattern COMMON_NAME = Pattern.compile("(?i).*?[:,+] ?CN=((?:[^,+\\\\]++|\\\\.)++).*");

    private static final Set<String> CLIENT_ID = Set.of("client_id");
    private static final Set<String> GROUP = Set.of("group_id");
    private static final Set<String> GROUP_IN_ID = Set.of("client_id", "group_id");
    private static final Set<String> TRANSACTION_IN_ID = Set.of("client_id", "transactional_id");

    /** The rules in order. The first capturing group of a rule's pattern is the application name. */
    private static final List<Rule> RULES = List.of(
            new Rule(
                    "connector",
                    "connector-(?:dlq-)?(?:producer|consumer|adminclient)-(.+?)(?:-\\d+)?",
                    false,
                    CLIENT_ID),
            new Rule("streams", "(.+)-" + UUID + "-(?:" + STREAMS_CLIENT + "|admin)", false, GROUP_IN_ID),
            new Rule("streams", WITHOUT_SUFFIX + "-(?:" + STREAMS_CLIENT + ")", false, GROUP_IN_ID),
            new Rule("connect-worker", "(.+)-(?:configs(?:-leader)?|offsets|statuses|shared-admin)", true, GROUP_IN_ID),
            new Rule("java-consumer", "consumer-(.+)-\\d+", true, GROUP_IN_ID),
            new Rule("spring", "(.+)-(?:producer|consumer|admin)-\\d+", false, CLIENT_ID),
            new Rule("flink", "producer-(.+)-\\d{1,5}-\\d{1,10}", true, TRANSACTION_IN_ID),
            new Rule("java-producer", "producer-(.+)", true, TRANSACTION_IN_ID),
            new Rule("client-id", WITHOUT_SUFFIX, false, CLIENT_ID));

    /**
     * A naming rule. If {@code startsWithGroup} is set, it matches a member of a consumer group only if the name starts
     * with the group id.
     */
    private record Rule(String name, Pattern clientId, boolean startsWithGroup, Set<String> sources) {
        Rule(String name, String regex, boolean startsWithGroup, Set<String> sources) {
            this(name, Pattern.compile(regex, Pattern.DOTALL), startsWithGroup, sources);
        }
    }

    /** Once this budget is used up, no further rule matches, and the client id becomes the name. */
    private final MatchBudget budget = new MatchBudget(MAX_STEPS);

    /** Derives the application name of one client. */
    Match match(String clientId, String groupId, String principal, boolean streams) {
        String unquoted = withoutQuotes(clientId);
        // Only its metrics distinguish the admin client of Kafka Streams from an application such as shop-admin. It is
        // named as if it were one of the threads.
        String id = streams && unquoted.endsWith(ADMIN)
                ? unquoted.substring(0, unquoted.length() - ADMIN.length()) + "-StreamThread-1-consumer"
                : unquoted;
        Match byId = byClientId(id, groupId);
        if (byId != null && !byId.name().isBlank()) {
            return byId;
        }
        Match byGroup = named(groupId, "group", GROUP);
        if (!byGroup.name().isBlank()) {
            return byGroup;
        }
        MatchResult commonName = budget.match(COMMON_NAME, principal);
        String user = withoutQuotes(
                commonName != null
                        ? commonName.group(1).replace("\\", "")
                        : principal.substring(principal.indexOf(':') + 1));
        return user.isBlank() || user.equals("ANONYMOUS")
                ? new Match(ApplicationRules.UNNAMED, "unnamed", Set.of())
                : new Match(user, "principal", Set.of("principal"));
    }

    private @Nullable Match byClientId(String clientId, String groupId) {
        if (!groupId.isEmpty() && clientId.startsWith("consumer-" + groupId + "-")) {
            return named(groupId, "java-consumer", GROUP);
        }
        if (clientId.startsWith("kafka-consumer-")) {
            // Without a configured group, SmallRye uses a random UUID.
            Match byGroup = named(groupId, "smallrye", GROUP);
            if (!byGroup.name().isBlank()) {
                return byGroup;
            }
        }
        if (budget.match(GENERIC_ID, clientId) != null) {
            return null;
        }
        if (budget.match(MIRROR_MAKER, clientId) != null) {
            return new Match("mirrormaker", "mirrormaker", Set.of());
        }
        String stableId = budget.removeAll(INNER_POD, clientId);
        for (Rule rule : RULES) {
            MatchResult match = budget.match(rule.clientId, stableId);
            if (match != null && (!rule.startsWithGroup || match.group(1).startsWith(groupId))) {
                return named(match.group(1), rule.name, rule.sources);
            }
        }
        return new Match(clientId, "client-id", CLIENT_ID);
    }

    /** Returns a match whose name has no surrounding quotes and no UUIDs. */
    private Match named(String name, String rule, Set<String> sources) {
        return new Match(budget.removeAll(UUIDS, withoutQuotes(name)), rule, sources);
    }

    /** Removes the quotes that a properties file or an environment file leaves around a value. */
    private static String withoutQuotes(String text) {
        int last = text.length() - 1;
        boolean quoted = last > 0 && text.charAt(0) == text.charAt(last) && "\"'".indexOf(text.charAt(0)) >= 0;
        return quoted ? text.substring(1, last) : text;
    }
}
