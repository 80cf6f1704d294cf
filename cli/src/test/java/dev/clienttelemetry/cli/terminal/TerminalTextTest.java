/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class TerminalTextTest {
    @Test
    void nothingIsLeftThatMovesTheCursor() {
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
    void aCellHasItsWidthWhateverTheText(@ForAll String text, @ForAll @IntRange(min = 1, max = 40) int columns) {
        String cell = TerminalText.fit(text, columns);
        assertThat(TerminalText.width(cell)).isEqualTo(columns);
        assertThat(cell.codePoints())
                .noneMatch(c -> Character.isISOControl(c)
                        || Character.getType(c) == Character.FORMAT
                        || Character.getType(c) == Character.NON_SPACING_MARK);
    }

    @Property
    void aTableIsAlignedWhateverTheTexts(@ForAll String a, @ForAll String b) {
        TextTable table = new TextTable().text("A", 20).number("N").text("B", 10);
        table.row(List.of(a, "1", "end"));
        table.row(List.of(b, "22", "end"));
        List<String> lines = table.lines(10_000);
        assertThat(lines).hasSize(3);
        assertThat(TerminalText.width(lines.get(1).replaceFirst("end$", "")))
                .isEqualTo(TerminalText.width(lines.get(2).replaceFirst("end$", "")));
    }

    @Test
    void textIsCutBeforeNumbersAre() {
        TextTable table =
                new TextTable().text("CLIENT", 50).text("KIND", 8).number("LAG").number("AGE");
        table.row(List.of("billing-service-with-a-long-name", "consumer", "123k", "12s"));
        assertThat(table.lines(40))
                .containsExactly(
                        "CLIENT               KIND       LAG  AGE", "billing-service-w..  consumer  123k  12s");
        assertThat(table.lines(28))
                .as("no text is narrower than eight")
                .last()
                .isEqualTo("billin..  consumer  123k  ..");
    }

    @Test
    void columnsAreHiddenBeforeTextIsCut() {
        TextTable table = new TextTable()
                .text("CLIENT", 50)
                .text("INSTANCE", 22)
                .text("KIND", 8)
                .number("LAG")
                .hideFirst(List.of("INSTANCE", "KIND"));
        table.row(List.of("billing-service", "FKUpK83eQw-WjvCgbg4csQ", "consumer", "123k"));
        assertThat(table.lines(80)).hasSize(2);
        assertThat(table.lines(40))
                .containsExactly(
                        "CLIENT           KIND       LAG",
                        "billing-service  consumer  123k",
                        "A wider terminal also shows INSTANCE");
        assertThat(table.lines(22))
                .containsExactly("CLIENT            LAG", "billing-service  123k", "A wider terminal als..");
    }

    @Test
    void aLineIsCutAtTheTerminalsWidth() {
        TextTable table = new TextTable().text("CLIENT", 50);
        table.row(List.of("\u6ce8".repeat(40)));
        assertThat(table.lines(21))
                .allSatisfy(line -> assertThat(TerminalText.width(line)).isLessThanOrEqualTo(21));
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
                        .map(NumberText::of))
                .containsExactly(
                        "0", "<0.01", "1", "1.5", "10", "12.3", "999", "1k", "12.3k", "100k", "1P", "-3.25", "-");
        assertThat(List.of(0.4, 119.0, 121.0, 7_199.0, 7_201.0).stream().map(NumberText::age))
                .containsExactly("0s", "119s", "2m", "120m", "2h");
        assertThat(NumberText.of(1e300)).hasSizeLessThan(10);
        assertThat(
                        List.of(0.0, -3.0, 123_456_789.0, 1_796_090_874_123.0, 0.1, 12.3456789, 1e-7, 123_456.78, 1e300)
                                .stream()
                                .map(NumberText::exact))
                .containsExactly(
                        "0", "-3", "123456789", "1796090874123", "0.1", "12.3457", "1E-7", "123456.8", "1E+300");
        assertThat(NumberText.exact(Double.NaN)).isEqualTo("-");
    }
}
