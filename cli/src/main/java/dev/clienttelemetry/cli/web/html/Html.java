/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.html;

import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.web.server.Location;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.DoubleFunction;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jspecify.annotations.Nullable;

/** Builds pages as trees. A string always becomes text, so that no view can turn a client's text into markup. */
public final class Html {
    private static final Pattern DOT = Pattern.compile("\\.");

    /** Control characters, and those that reverse the direction of the surrounding text. */
    private static final Pattern MISLEADING = Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\n]]");

    private Html() {}

    /**
     * Creates an element.
     *
     * @param selector the name and the classes, such as {@code p.muted}; never a client's text
     * @param children elements, texts, and lists of them; null is skipped
     */
    public static Element tag(String selector, @Nullable Object... children) {
        String[] parts = DOT.split(selector, 2);
        Element element = new Element(parts[0]);
        if (parts.length > 1) {
            element.attr("class", parts[1].replace('.', ' ').strip());
        }
        for (Object child : children) {
            append(element, child);
        }
        return element;
    }

    private static void append(Element parent, @Nullable Object child) {
        if (child instanceof Node node) {
            parent.appendChild(node);
        } else if (child instanceof Collection<?> children) {
            children.forEach(each -> append(parent, each));
        } else if (child != null) {
            parent.appendText(MISLEADING.matcher(child.toString()).replaceAll("�"));
        }
    }

    public static Element link(Location target, @Nullable Object... children) {
        return tag("a", children).attr("href", target.href());
    }

    public static Element card(String id, String title, @Nullable Object besideTitle, @Nullable Object... content) {
        Element card = tag("section.card", tag("div.bar", tag("h2", title), besideTitle));
        append(card, Arrays.asList(content));
        return card.id(id);
    }

    /** Creates an entry of a description list, unless the value is missing. */
    public static @Nullable Element fact(String name, @Nullable Object value) {
        return value == null ? null : tag("div", tag("dt", name), tag("dd", value));
    }

    /** Returns a visible text for a name, which a client may leave empty. */
    public static String name(String name) {
        return name.isBlank() ? "(none)" : name;
    }

    public static @Nullable String number(@Nullable Number value) {
        return ifKnown(value, HumanFormat::number);
    }

    public static @Nullable String whole(@Nullable Number value) {
        return ifKnown(value, known -> HumanFormat.number(Math.rint(known)));
    }

    public static @Nullable String seconds(@Nullable Number value) {
        return ifKnown(value, known -> HumanFormat.seconds(Math.max(0, Math.rint(known))));
    }

    private static @Nullable String ifKnown(@Nullable Number value, DoubleFunction<String> format) {
        return value == null || Double.isNaN(value.doubleValue()) ? null : format.apply(value.doubleValue());
    }

    /** Creates a time, which the page's script shows in the viewer's zone. */
    public static Element time(Instant time) {
        String text = time.truncatedTo(ChronoUnit.SECONDS).toString();
        return tag("time", text).attr("datetime", text).attr("title", text);
    }
}
