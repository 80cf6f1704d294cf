/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.html;

import static dev.clienttelemetry.cli.web.html.Html.card;
import static dev.clienttelemetry.cli.web.html.Html.link;
import static dev.clienttelemetry.cli.web.html.Html.tag;

import dev.clienttelemetry.cli.web.server.Location;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/**
 * Renders a list as a table that can be filtered, sorted and paged. Its state is in the URL, as {@code <id>.q},
 * {@code <id>.sort} and {@code <id>.page}. Cells are created only for the visible rows.
 */
public final class Table<T> {
    private static final int PAGE_SIZE = 25;
    private static final int FILTER_FROM_ROWS = 10;

    private final String id;
    private final String title;
    private final List<T> rows;
    private final List<Column<T>> columns = new ArrayList<>();
    private final List<Function<T, String>> texts = new ArrayList<>();

    /** Returns the content of a cell, as {@link Html#tag} takes it; null if it is unknown. */
    public interface Cell<T> {
        @Nullable
        Object of(T row);
    }

    /** Returns the number of a cell; null if it is unknown. */
    public interface Amount<T> {
        @Nullable
        Number of(T row);
    }

    private record Column<T>(
            String heading, String style, @Nullable Comparator<T> order, Cell<T> cell) {
        String key() {
            return heading.toLowerCase(Locale.ROOT).replace(' ', '-').replace('/', '-');
        }
    }

    /** Creates a table of rows in their default order. */
    public Table(String id, String title, List<T> rows) {
        this.id = id;
        this.title = title;
        this.rows = rows;
    }

    public Table<T> text(String heading, Function<T, String> text) {
        return text(heading, text, text::apply);
    }

    /** Adds a column that is sorted and filtered by a text. */
    public Table<T> text(String heading, Function<T, String> text, Cell<T> cell) {
        return addText(heading, "", text, cell);
    }

    /** Adds a column of text that may wrap. */
    public Table<T> prose(String heading, Function<T, String> text, Cell<T> cell) {
        return addText(heading, "prose", text, cell);
    }

    private Table<T> addText(String heading, String style, Function<T, String> text, Cell<T> cell) {
        texts.add(text);
        columns.add(new Column<>(heading, style, Comparator.comparing(text, String.CASE_INSENSITIVE_ORDER), cell));
        return this;
    }

    public Table<T> number(String heading, Amount<T> amount) {
        return number(heading, amount, row -> Html.number(amount.of(row)));
    }

    public Table<T> number(String heading, Amount<T> amount, Cell<T> cell) {
        Comparator<T> order = Comparator.comparingDouble(row -> {
            Number value = amount.of(row);
            return value == null || Double.isNaN(value.doubleValue()) ? Double.NEGATIVE_INFINITY : value.doubleValue();
        });
        columns.add(new Column<>(heading, "number", order, cell));
        return this;
    }

    public Table<T> whole(String heading, Amount<T> amount) {
        return number(heading, amount, row -> Html.whole(amount.of(row)));
    }

    public Table<T> seconds(String heading, Amount<T> seconds) {
        return number(heading, seconds, row -> Html.seconds(seconds.of(row)));
    }

    /** Adds a column that the filter ignores. */
    public Table<T> column(String heading, @Nullable Comparator<T> order, Cell<T> cell) {
        columns.add(new Column<>(heading, "", order, cell));
        return this;
    }

    /** Returns the table in a card, or null if the list is empty. */
    @Nullable
    public Element render(Location location) {
        if (rows.isEmpty()) {
            return null;
        }
        String filter = location.get(id + ".q");
        List<T> selected = select(filter.strip().toLowerCase(Locale.ROOT), location.get(id + ".sort"));
        Pagination<T> pagination = new Pagination<>(id, selected, PAGE_SIZE, location);
        Location firstPage = location.with(id + ".page", "");
        Element table = tag(
                "table",
                tag(
                        "thead",
                        tag(
                                "tr",
                                columns.stream()
                                        .map(column -> heading(column, firstPage))
                                        .toList())),
                tag("tbody", pagination.items().stream().map(this::row).toList()));
        return card(
                id,
                title,
                Arrays.asList(
                        tag("span.count", Html.number(selected.size())),
                        rows.size() < FILTER_FROM_ROWS && filter.isEmpty() ? null : filterForm(firstPage, filter)),
                selected.isEmpty()
                        ? tag("p.body.muted", "Nothing matches the filter.")
                        : tag("div.scroll", table)
                                .attr("role", "region")
                                .attr("aria-label", title)
                                .attr("tabindex", "0"),
                pagination.links());
    }

    private List<T> select(String filter, String sort) {
        List<T> selected = filter.isEmpty()
                ? rows
                : rows.stream().filter(row -> matches(row, filter)).toList();
        for (Column<T> column : columns) {
            Comparator<T> order = column.order();
            if (order != null && (sort.equals(column.key()) || sort.equals("-" + column.key()))) {
                return selected.stream()
                        .sorted(sort.startsWith("-") ? order.reversed() : order)
                        .toList();
            }
        }
        return selected;
    }

    private boolean matches(T row, String filter) {
        return texts.stream()
                .anyMatch(text -> text.apply(row).toLowerCase(Locale.ROOT).contains(filter));
    }

    private Element heading(Column<T> column, Location location) {
        Element heading = tag("th." + column.style()).attr("scope", "col");
        if (column.order() == null) {
            return heading.text(column.heading());
        }
        String sort = location.get(id + ".sort");
        boolean ascending = sort.equals(column.key());
        boolean descending = sort.equals("-" + column.key());
        if (ascending || descending) {
            heading.attr("aria-sort", ascending ? "ascending" : "descending");
        }
        boolean nextDescending = ascending || (!descending && column.style().equals("number"));
        return heading.appendChild(
                link(location.with(id + ".sort", (nextDescending ? "-" : "") + column.key()), column.heading()));
    }

    private Element row(T row) {
        Element line = tag("tr");
        for (Column<T> column : columns) {
            Object content = column.cell().of(row);
            Element cell = tag(
                    "td." + column.style(), content == null || "".equals(content) ? tag("span.muted", "–") : content);
            if (column.style().isEmpty() && cell.text().length() > 24) {
                // The style sheet may cut it off.
                cell.attr("title", cell.text());
            }
            cell.attr("data-heading", column.heading());
            line.appendChild(line.childNodeSize() == 0 ? cell.tagName("th").attr("scope", "row") : cell);
        }
        return line;
    }

    private Element filterForm(Location location, String filter) {
        Element form = tag(
                "form",
                input("search", id + ".q", filter)
                        .attr("placeholder", "Filter")
                        .attr("autocomplete", "off")
                        .attr("aria-label", "Filter " + title));
        location.with(id + ".q", "")
                .parameters()
                .forEach((name, value) -> form.appendChild(input("hidden", name, value)));
        return form;
    }

    private static Element input(String type, String name, String value) {
        return tag("input").attr("type", type).attr("name", name).attr("value", value);
    }
}
