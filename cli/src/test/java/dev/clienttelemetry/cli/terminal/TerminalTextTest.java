/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalTextTest {
    @Test
    void escapesControlCharacters() {
        assertThat(TerminalText.of("a\u001b[2J\r\n\t\u0007\u009b1A\u202ex\u200b\u0301"))
                .isEqualTo("a\\u001b[2J\\r\\n\\t\\u0007\\u009b1A\\u202ex\\u200b\\u0301");
        assertThat(TerminalText.of("e\u0301")).as("composed").isEqualTo("\u00e9");
    }

    @Test
    void wideCharactersTakeTwoColumns() {
        assertThat(TerminalText.width("\u6ce8\u6587")).isEqualTo(4);
        assertThat(TerminalText.width("\ud83d\ude00")).isEqualTo(2);
        assertThat(TerminalText.fit("\u6ce8\u6587\u6ce8", 5)).isEqualTo("\u6ce8.. ");
        assertThat(TerminalText.fit("billing", 5)).isEqualTo("bil..");
        assertThat(TerminalText.fit("billing", 9)).isEqualTo("billing  ");
        assertThat(TerminalText.fit("billing", 1)).isEqualTo(".");
    }

    @Property
    void cellHasExactWidthForAnyText(Generator random) {
        String text = anyText(random);
        int columns = random.between(1, 40);
        String cell = TerminalText.fit(text, columns);
        assertThat(TerminalText.width(cell)).isEqualTo(columns);
        assertThat(cell.codePoints())
                .noneMatch(c -> Character.isISOControl(c)
                        || Character.getType(c) == Character.FORMAT
                        || Character.getType(c) == Character.NON_SPACING_MARK);
    }

    @Property
    void tableIsAlignedForAnyText(Generator random) {
        int width = random.between(17, 80);
        List<String> lines = new TextTable<String>()
                .name("A", text -> text)
                .whole("END", text -> "end")
                .lines(List.of(anyText(random), anyText(random)), width);
        assertThat(lines.stream().map(TerminalText::width).distinct())
                .singleElement()
                .satisfies(each -> assertThat(each).isLessThanOrEqualTo(width));
    }

    private static String anyText(Generator random) {
        return random.text(100, 0, random.oneOf(0x7F, 0xFFFF, 0xFFFF, 0x1FFFF));
    }

    @Test
    void narrowTableHidesOptionalColumnsAndThenAbbreviatesNames() {
        TextTable<String> table = new TextTable<String>()
                .name("CLIENT", text -> text)
                .whole("KIND", text -> "consumer")
                .number("UNKNOWN", text -> Double.NaN)
                .number("LAG", text -> 123_000)
                .hideFirst("KIND");
        List<String> rows = List.of("billing-service-1");
        assertThat(table.lines(rows, 80)).last().isEqualTo("billing-service-1  consumer  123k");
        assertThat(table.lines(rows, 30)).last().isEqualTo("billing-service-1  123k");
        assertThat(table.lines(rows, 18)).last().isEqualTo("billin..ce-1  123k");
    }

    @Test
    void numbersAreShort() {
        assertThat(List.of(
                                0.0,
                                0.001,
                                1.0,
                                1.5,
                                9.999,
                                12.34,
                                999.4,
                                999.6,
                                12_345.0,
                                99_960.0,
                                1e15,
                                -3.25,
                                Double.NaN)
                        .stream()
                        .map(HumanFormat::compact))
                .containsExactly(
                        "0", "<0.01", "1", "1.5", "10", "12.3", "999", "1k", "12.3k", "100k", "1P", "-3.25", "-");
        assertThat(List.of(0.4, 119.0, 121.0, 7_199.0, 7_201.0, 604_800.0).stream()
                        .map(HumanFormat::compactSeconds))
                .containsExactly("0s", "119s", "2m", "119m", "2h", "7d");
        assertThat(HumanFormat.compact(1e300)).hasSizeLessThan(10);
        assertThat(
                        List.of(0.0, -3.0, 123_456_789.0, 1_796_090_874_123.0, 0.1, 12.3456789, 1e-7, 123_456.78, 1e300)
                                .stream()
                                .map(HumanFormat::exact))
                .containsExactly(
                        "0", "-3", "123456789", "1796090874123", "0.1", "12.3457", "1E-7", "123456.8", "1E+300");
        assertThat(HumanFormat.exact(Double.NaN)).isEqualTo("-");
    }
}
