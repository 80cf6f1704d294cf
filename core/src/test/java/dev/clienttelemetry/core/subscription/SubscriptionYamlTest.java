/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.junit.jupiter.api.Test;

class SubscriptionYamlTest {
    private static final List<String> SPECIAL_IN_YAML = List.of(
            "null", "~", "true", "1", "1e3", "*", "&a", "!t", "- a", "a: b", "#a", "'", "\"", "\\", "é", "\u2028", "😀",
            "?", "|", "a #b", "yes", "0x1", "%a", "@a");
    private static final Pattern NOT_ALLOWED = Pattern.compile("[,=\\p{Cntrl}\\u0080-\\u009F\\uFEFF\\uFFFE\\uFFFF]");

    @Property(runs = 3000)
    void isReadBackAsTheSameSet(Generator random) throws Exception {
        SubscriptionSet set = set(random);
        byte[] yaml = SubscriptionFiles.toYaml(set).getBytes(StandardCharsets.UTF_8);
        assertThat(SubscriptionFiles.parse(Map.of(Path.of("s.yaml"), ByteBuffer.wrap(yaml))))
                .isEqualTo(set);
    }

    @Test
    void isWrittenInIdiomaticYaml() throws Exception {
        String yaml = """
                subscriptions:
                  - name: a
                    metrics:
                      - org.apache.kafka.producer.
                      - '*'
                    interval: 30s
                    match:
                      client_id: a-.*
                      client_software_name: 'null'
                """;
        byte[] bytes = yaml.getBytes(StandardCharsets.UTF_8);
        SubscriptionSet set = SubscriptionFiles.parse(Map.of(Path.of("s.yaml"), ByteBuffer.wrap(bytes)));
        assertThat(SubscriptionFiles.toYaml(set)).isEqualTo(yaml);
        assertThat(SubscriptionFiles.toYaml(SubscriptionSet.EMPTY)).isEqualTo("subscriptions: []\n");
    }

    @Property(runs = 3000)
    void everyValidFileCanBeExpressedInKafkasSyntax(Generator random) {
        for (Subscription subscription : set(random).subscriptions()) {
            assertThat(Subscription.fromConfig(subscription.name(), subscription.toConfig()))
                    .isEqualTo(subscription);
        }
    }

    private static SubscriptionSet set(Generator random) {
        return new SubscriptionSet(random.list(0, 3, () -> text(random)).stream()
                .distinct()
                .map(name -> subscription(name, random))
                .toList());
    }

    private static Subscription subscription(String name, Generator random) {
        List<String> metrics =
                random.list(1, 3, () -> text(random)).stream().distinct().toList();
        OptionalInt interval =
                random.chance(0.9) ? OptionalInt.of(random.between(100, 3_600_000)) : OptionalInt.empty();
        List<MatchSelector> match = new ArrayList<>();
        for (ClientAttribute attribute : random.subset(ClientAttribute.class, 0, 3)) {
            match.add(new MatchSelector(attribute, random.until(() -> text(random), SubscriptionYamlTest::isRegex)));
        }
        return new Subscription(name, metrics, interval, match);
    }

    private static String text(Generator random) {
        return random.until(
                () -> NOT_ALLOWED.matcher(anyText(random)).replaceAll("").trim(), text -> !text.isEmpty());
    }

    private static String anyText(Generator random) {
        return switch (random.nextInt(3)) {
            case 0 -> random.oneOf(SPECIAL_IN_YAML);
            case 1 -> random.text(8, 0, 0x7F);
            default -> random.text(4, 0, 0xFFFF);
        };
    }

    private static boolean isRegex(String text) {
        try {
            Pattern.compile(text);
            return SharedRegexSyntax.problemOf(text) == null;
        } catch (PatternSyntaxException e) {
            return false;
        }
    }
}
