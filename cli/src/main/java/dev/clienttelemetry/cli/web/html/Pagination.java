/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.html;

import static dev.clienttelemetry.cli.web.html.Html.link;
import static dev.clienttelemetry.cli.web.html.Html.tag;

import dev.clienttelemetry.cli.web.server.Location;
import java.util.List;
import java.util.Locale;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Selects one page of a list by the parameter {@code <id>.page}, which counts from 1. */
public final class Pagination<T> {
    private final List<T> all;
    private final Location location;
    private final String parameter;
    private final int size;
    private final int pages;
    private final int page;

    public Pagination(String id, List<T> all, int size, Location location) {
        this.all = all;
        this.location = location;
        this.size = size;
        parameter = id + ".page";
        pages = Math.max(1, (all.size() + size - 1) / size);
        String requested = location.get(parameter);
        page = requested.matches("[1-9]\\d{0,8}") ? Math.min(pages, Integer.parseInt(requested)) : 1;
    }

    public List<T> items() {
        return all.subList((page - 1) * size, Math.min(all.size(), page * size));
    }

    @Nullable
    public Element links() {
        if (pages == 1) {
            return null;
        }
        String range = String.format(
                Locale.ROOT, "%,d–%,d of %,d", (page - 1) * size + 1, Math.min(all.size(), page * size), all.size());
        return tag("div.pages", tag("span", range), to(page - 1, "Previous"), to(page + 1, "Next"));
    }

    private Element to(int target, String text) {
        return target < 1 || target > pages
                ? tag("span", text)
                : link(location.with(parameter, Integer.toString(target)), text);
    }
}
