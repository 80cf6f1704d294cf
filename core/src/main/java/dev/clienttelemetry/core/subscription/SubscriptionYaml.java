/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import java.io.ByteArrayInputStream;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.NonPrintableStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Reads subscriptions from YAML, and writes them:
 *
 * <pre>
 * subscriptions:
 *   - name: producers
 *     metrics: [org.apache.kafka.producer.]
 *     interval: 30s
 *     match:
 *       client_software_name: apache-kafka-java
 *       client_software_version: 4[.][1-9].*
 * </pre>
 *
 * <p>It accepts only what Kafka's own syntax can express, and only selectors in the {@link SharedRegexSyntax}.
 */
final class SubscriptionYaml {
    private static final String SUBSCRIPTIONS = "subscriptions";
    private static final String NAME = "name";
    private static final String METRICS = "metrics";
    private static final String INTERVAL = "interval";
    private static final String MATCH = "match";
    private static final List<String> FIELDS = List.of(NAME, METRICS, INTERVAL, MATCH);

    private static final Pattern INTERVAL_TEXT = Pattern.compile("([0-9]{1,9}) ?(ms|s|m|h)");
    private static final String INTERVAL_EXPECTED = "a number with its unit (ms, s, m or h), 100ms to 1h, such as 30s";

    private static final DumpSettings DUMP = DumpSettings.builder()
            .setSchema(new CoreSchema())
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .setIndent(2)
            .setIndicatorIndent(2)
            .setIndentWithIndicator(true)
            .setSplitLines(false)
            .setDereferenceAliases(true)
            .setNonPrintableStyle(NonPrintableStyle.ESCAPE)
            .build();

    private final List<SourceError> errors = new ArrayList<>();
    private final List<Subscription> subscriptions = new ArrayList<>();
    /** Where each name was found, as {@code file:line:column}. */
    private final Map<String, String> places = new HashMap<>();

    private String file = "";

    /**
     * Reads one file.
     *
     * @param path its path, for errors
     * @param text its text in UTF-8
     */
    void read(String path, byte[] text) {
        file = path;
        int before = errors.size();
        Node root = compose(text);
        if (root != null) {
            root(root);
        } else if (errors.size() == before) {
            error(Optional.empty(), "nothing", "'subscriptions:' with a list ([] for none)");
        }
    }

    /** Returns the subscriptions of all files that were read, or throws all errors. */
    SubscriptionSet subscriptions() throws InvalidSourceException {
        InvalidSourceException.throwIfAny(errors);
        return new SubscriptionSet(subscriptions);
    }

    /** Returns the root node, or null if the text is empty or invalid. */
    private @Nullable Node compose(byte[] text) {
        LoadSettings settings = LoadSettings.builder()
                .setLabel(file)
                .setSchema(new CoreSchema())
                .setAllowNonScalarKeys(true)
                .build();
        try {
            return new Compose(settings)
                    .composeInputStream(new ByteArrayInputStream(text))
                    .orElse(null);
        } catch (StackOverflowError e) {
            error(Optional.empty(), "too many levels", "a list of subscriptions");
        } catch (MarkedYamlEngineException e) {
            String problem = e.getProblem() == null ? e.getMessage() : e.getProblem();
            error(e.getProblemMark().or(e::getContextMark), "invalid YAML: " + Quoted.text(problem), remedy(e));
        } catch (YamlEngineException | NumberFormatException e) {
            // The scanner does not check the range of an escaped code point.
            boolean notUtf8 = e.getCause() instanceof CharacterCodingException;
            String found = notUtf8 ? "bytes that are not UTF-8" : "invalid YAML: " + Quoted.line(e.toString());
            error(Optional.empty(), found, "valid YAML in UTF-8");
        }
        return null;
    }

    private static String remedy(MarkedYamlEngineException e) {
        String context = String.valueOf(e.getContext());
        String problem = String.valueOf(e.getProblem());
        if (context.contains("alias") || problem.contains("undefined alias")) {
            return "a name after '*', or quotes around a string that starts with '*', such as \"*\"";
        }
        return problem.contains("unknown escape character") ? "single quotes, or a double backslash" : "valid YAML";
    }

    /** Writes a set as YAML that {@link #read} parses back into the same set. */
    static String write(SubscriptionSet set) {
        List<Map<String, Object>> list = new ArrayList<>();
        for (Subscription subscription : set.subscriptions()) {
            list.add(fields(subscription));
        }
        return new Dump(DUMP).dumpToString(Map.of(SUBSCRIPTIONS, list));
    }

    private static Map<String, Object> fields(Subscription subscription) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(NAME, subscription.name());
        if (!subscription.metrics().isEmpty()) {
            fields.put(METRICS, subscription.metrics());
        }
        subscription.intervalMs().ifPresent(ms -> fields.put(INTERVAL, interval(ms)));
        if (!subscription.match().isEmpty()) {
            Map<String, String> match = new LinkedHashMap<>();
            subscription
                    .match()
                    .forEach(selector -> match.put(selector.attribute().key(), selector.regex()));
            fields.put(MATCH, match);
        }
        return fields;
    }

    private static String interval(int ms) {
        if (ms % 60_000 == 0) {
            return ms / 60_000 + "m";
        }
        return ms % 1_000 == 0 ? ms / 1_000 + "s" : ms + "ms";
    }

    private void root(Node root) {
        Map<String, Node> fields = fields(root, List.of(SUBSCRIPTIONS), "'subscriptions:' with a list");
        if (fields == null) {
            return;
        }
        Node list = fields.get(SUBSCRIPTIONS);
        if (list == null) {
            error(root, "no 'subscriptions'", "'subscriptions:' with a list ([] for none)");
            return;
        }
        if (!(list instanceof SequenceNode sequence)) {
            error(list, describe(list), "a list of subscriptions, each starting with '- name:' ([] for none)");
            return;
        }
        for (Node item : sequence.getValue()) {
            subscription(item);
        }
    }

    private void subscription(Node node) {
        int before = errors.size();
        Map<String, Node> fields = fields(node, FIELDS, "a subscription: name, metrics, interval, match");
        if (fields == null) {
            return;
        }
        String name = name(node, fields.get(NAME));
        List<String> metrics = metrics(fields.get(METRICS));
        OptionalInt intervalMs = interval(fields.get(INTERVAL));
        List<MatchSelector> match = match(fields.get(MATCH));
        if (name == null || errors.size() > before) {
            return;
        }
        if (metrics.isEmpty() && intervalMs.isEmpty() && match.isEmpty()) {
            error(node, "no metrics, interval or match", "at least one; Kafka cannot store an empty subscription");
            return;
        }
        Node at = fields.getOrDefault(NAME, node);
        String place = Quoted.whole(file)
                + at.getStartMark().map(SubscriptionYaml::place).orElse("");
        String first = places.putIfAbsent(name, place);
        if (first == null) {
            subscriptions.add(new Subscription(name, metrics, intervalMs, match));
        } else {
            error(at, "the name '" + Quoted.text(name) + "' a second time", "another name; the first is at " + first);
        }
    }

    private @Nullable String name(Node subscription, @Nullable Node node) {
        if (node == null) {
            error(subscription, "no 'name'", "a subscription with a name");
            return null;
        }
        String name = text(node, "a name");
        if (name != null) {
            String problem = SubscriptionData.problemOfName(name);
            if (problem != null) {
                error(node, describe(node), problem);
            }
        }
        return name;
    }

    private List<String> metrics(@Nullable Node node) {
        if (node == null) {
            return List.of();
        }
        if (!(node instanceof SequenceNode sequence)) {
            error(node, describe(node), "a list of prefixes, such as [org.apache.kafka.producer.]");
            return List.of();
        }
        List<String> metrics = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Node item : sequence.getValue()) {
            String metric = text(item, "a prefix of metric names, or \"*\" for all");
            if (metric == null) {
                continue;
            }
            if (metric.isEmpty()) {
                error(item, "an empty string", "a prefix of metric names, or \"*\" for all");
            } else if (metric.indexOf(',') >= 0) {
                error(item, "the character ',' in " + describe(item), "one prefix for each entry of the list");
            } else if (!metric.equals(metric.trim())) {
                error(item, "space around " + describe(item), "no space, because Kafka trims it");
            } else if (!seen.add(metric)) {
                error(item, describe(item) + " a second time", "each prefix once");
            } else {
                metrics.add(metric);
            }
        }
        return metrics;
    }

    private OptionalInt interval(@Nullable Node node) {
        if (node == null) {
            return OptionalInt.empty();
        }
        String text = text(node, INTERVAL_EXPECTED);
        if (text == null) {
            return OptionalInt.empty();
        }
        Matcher matcher = INTERVAL_TEXT.matcher(text);
        if (!matcher.matches()) {
            error(node, describe(node), INTERVAL_EXPECTED);
            return OptionalInt.empty();
        }
        long ms = Long.parseLong(matcher.group(1))
                * switch (matcher.group(2)) {
                    case "ms" -> 1L;
                    case "s" -> 1000L;
                    case "m" -> 60_000L;
                    default -> 3_600_000L;
                };
        if (ms < Subscription.MIN_INTERVAL_MS || ms > Subscription.MAX_INTERVAL_MS) {
            error(node, describe(node), INTERVAL_EXPECTED);
            return OptionalInt.empty();
        }
        return OptionalInt.of((int) ms);
    }

    private List<MatchSelector> match(@Nullable Node node) {
        if (node == null) {
            return List.of();
        }
        Map<String, Node> fields = fields(
                node, Subscription.ATTRIBUTE_KEYS, "attributes with expressions, such as 'client_id: \"billing-.*\"'");
        if (fields == null) {
            return List.of();
        }
        Map<ClientAttribute, MatchSelector> selectors = new EnumMap<>(ClientAttribute.class);
        fields.forEach((key, value) -> {
            String regex = text(value, "a regular expression for the whole value");
            if (regex == null) {
                return;
            }
            String problem = problemOfRegex(regex);
            if (problem != null) {
                String found = regex.isEmpty() ? "an empty string" : describe(value);
                error(value, found, problem);
                return;
            }
            ClientAttribute attribute = ClientAttribute.forKey(key).orElseThrow();
            try {
                selectors.put(attribute, new MatchSelector(attribute, regex));
            } catch (PatternSyntaxException e) {
                error(value, describe(value), "a valid regular expression: " + e.getDescription());
                return;
            }
            problem = SharedRegexSyntax.problemOf(regex);
            if (problem != null) {
                error(value, describe(value), problem);
            }
        });
        return List.copyOf(selectors.values());
    }

    /** Returns the expected form if Kafka's {@code match} syntax cannot express an expression, or null if it can. */
    private static @Nullable String problemOfRegex(String regex) {
        if (regex.isEmpty()) {
            return "a regular expression; '()' matches the empty value";
        }
        if (regex.indexOf(',') >= 0) {
            return "no ',' (Kafka's match syntax does not allow it); " + Subscription.INSTEAD_OF_COMMA;
        }
        if (regex.indexOf('=') >= 0) {
            return "no '=' (Kafka's match syntax does not allow it); " + Subscription.INSTEAD_OF_EQUALS;
        }
        if (!regex.equals(regex.trim())) {
            return "no leading or trailing space, because Kafka trims it; write \\x20 for a space";
        }
        return null;
    }

    /**
     * Returns the known fields of a mapping, and reports unknown and duplicate ones. Returns null if the node is not a
     * mapping.
     */
    private @Nullable Map<String, Node> fields(Node node, List<String> known, String expected) {
        if (!(node instanceof MappingNode mapping)) {
            error(node, describe(node), expected);
            return null;
        }
        Map<String, Node> fields = new LinkedHashMap<>();
        for (NodeTuple entry : mapping.getValue()) {
            Node keyNode = entry.getKeyNode();
            if (!(keyNode instanceof ScalarNode scalar)) {
                error(keyNode, describe(keyNode) + " as a key", "a string as a key");
                continue;
            }
            String key = scalar.getValue();
            if (!known.contains(key)) {
                error(keyNode, "the unknown key '" + Quoted.text(key) + "'", NearestName.expected(key, known));
            } else if (fields.putIfAbsent(key, entry.getValueNode()) != null) {
                error(keyNode, "the key '" + key + "' a second time", "each key once");
            }
        }
        return fields;
    }

    private @Nullable String text(Node node, String expected) {
        if (node instanceof ScalarNode scalar && !isNull(scalar)) {
            return scalar.getValue();
        }
        error(node, describe(node), expected);
        return null;
    }

    private static boolean isNull(ScalarNode scalar) {
        return scalar.getTag().equals(Tag.NULL);
    }

    private static String describe(Node node) {
        if (node instanceof ScalarNode scalar) {
            return isNull(scalar) ? "nothing" : "'" + Quoted.text(scalar.getValue()) + "'";
        }
        return node instanceof SequenceNode ? "a list" : "a mapping";
    }

    private static String place(Mark mark) {
        return ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1);
    }

    private void error(Node at, String found, String expected) {
        error(at.getStartMark(), found, expected);
    }

    private void error(Optional<Mark> at, String found, String expected) {
        int line = at.map(mark -> mark.getLine() + 1).orElse(0);
        int column = at.map(mark -> mark.getColumn() + 1).orElse(0);
        errors.add(new SourceError(file, line, column, found, expected));
    }
}
