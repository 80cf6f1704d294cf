/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.core.client.Client;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedRegexSyntaxTest {
    private static final Map<String, Map<String, String>> CLUSTER =
            Map.of("s", Map.of("metrics", "m", "match", "client_id=(?!test).*"));

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "(?!test).* '(?!'",
                ".*(?<!test) '(?<!",
                "(?>a)b '(?>'",
                "a++b '++'",
                "(a)\\1 '\\1'",
                "\\p{Alpha}+ '\\p{Alpha}'",
                "a{1001} '{1001}'",
                "[a-z&&[^b]] '[a-z&&[^b]'",
                "[[:alpha:]] '[[:alpha:]'",
                "(?i)[\\x{0}-\\x{ffff}] '(?i)'",
                "a(?si:\u1c80) '(?i)'",
                "(.?){1000}(.?){1000} '{1000}'",
                "(a{200}){200} '{200}'",
                "((a{1000}){1000}){1000} '{1000}'",
                "(((a{30})*(?i){30}\\Q\\E{30})x){999} '{30}'",
                "(((){999}){999}){999} '{999}'"
            },
            quoteCharacter = '"')
    void aSourceIsRejectedWithTheConstructThatRe2jCannotHandle(String regex, String construct) {
        assertThatThrownBy(() -> file(regex))
                .isInstanceOf(InvalidSourceException.class)
                .hasMessageContainingAll("s.yaml:1:", "RE2/J", construct);
        assertThatThrownBy(() -> provided(regex))
                .isInstanceOf(InvalidSourceException.class)
                .hasMessageContainingAll("Subscription 's'", "client_id", "RE2/J", construct);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(?i)billing-.*",
                "(?i)b\u00fcro\\x{2C}\\p{Ll}\\P{Lu}[^a]\\W",
                "\u1c80[\\x{0}-\\x{ffff}]",
                "(?:a|b)+?(?<name>\\d*)",
                "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}",
                "(\\d{3}\\.){3}\\d{3}",
                "a{1000}b{1000}",
                "[]a&\\[]\\x{1000}{20}\\x2C",
                "\\Q((a{1000}){1000}){1000}[[\\E",
                "[(]a{100}[)]{200}"
            })
    void theSharedSyntaxIsAccepted(String regex) throws Exception {
        assertThat(file(regex)).isEqualTo(provided(regex));
    }

    @Test
    void aLongListOfAlternativesIsAccepted() throws Exception {
        StringBuilder regex = new StringBuilder("first");
        for (int i = 0; i < 1_000; i++) {
            regex.append('|').append(i).append("-application");
        }

        assertThat(provided(regex.toString()).subscriptions()).hasSize(1);
    }

    @Test
    void aJavaOnlySelectorOfTheClusterIsMatchedAndExported() {
        SubscriptionSet set = SubscriptionSet.EMPTY.with(CLUSTER);

        assertThat(set.compile(null, Client.of("shop", "n", "1")).metrics()).containsExactly("m");
        assertThat(set.compile(null, Client.of("test", "n", "1")).metrics()).isEmpty();
        assertThat(SubscriptionFiles.toYaml(set)).contains("client_id: (?!test).*");
    }

    @Test
    void aJavaOnlySelectorOfTheClusterIsReplacedOrDeleted() throws Exception {
        assertThat(SubscriptionChange.between(file("shop"), CLUSTER, false))
                .flatMap(SubscriptionChange::fields)
                .isEqualTo(List.of(new SubscriptionChange.Field("match", "client_id=(?!test).*", "client_id=shop")));
        assertThat(SubscriptionChange.between(SubscriptionSet.EMPTY, CLUSTER, true))
                .map(SubscriptionChange::kind)
                .containsExactly(SubscriptionChange.Kind.DELETE);
    }

    private static SubscriptionSet file(String regex) throws InvalidSourceException {
        String yaml = "subscriptions: [{name: s, metrics: [m], match: {client_id: '" + regex + "'}}]";
        return SubscriptionFiles.parse(
                Map.of(Path.of("s.yaml"), ByteBuffer.wrap(yaml.getBytes(StandardCharsets.UTF_8))));
    }

    private static SubscriptionSet provided(String regex) throws InvalidSourceException {
        return SubscriptionData.parse(Map.of("names", "s", "s.metrics", "m", "s.match", "client_id=" + regex));
    }
}
