/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.KafkaException;

/** Formats an exception with its causes as one line without secrets. */
public final class ExceptionText {
    static final int MAX_DEPTH = 10;

    /** Matches the generic message that Kafka uses for every failure to create a client. */
    private static final Pattern NO_REASON = Pattern.compile("Failed (to )?create new .*");
    /**
     * Matches a package name with its final dot. Without the bounds, a remote server's text could overflow the stack or
     * take quadratic time.
     */
    private static final String PACKAGE = "(?:[a-z]\\w{0,63}+\\.){1,12}+";
    /** Matches an exception's class name, which the JDK often includes when a message repeats its cause. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("(?<!\\w)" + PACKAGE + "[A-Z][\\w$]*(?:Exception|Error)(?:: |$)");

    private static final String CAUSED_BY = "\nCaused by: ";

    private ExceptionText() {}

    /**
     * Returns the messages of an exception and its causes, outermost first. Omits a message that another one contains
     * or that names only the cause's class. For a failed OAuth login, it returns only {@link TokenFailure#reason}.
     */
    public static String text(Throwable thrown) {
        return TokenFailure.in(thrown).map(TokenFailure::reason).orElseGet(() -> joinedMessages(thrown));
    }

    private static String joinedMessages(Throwable thrown) {
        List<String> messages = new ArrayList<>();
        Throwable at = thrown;
        for (int depth = 0; at != null && depth < MAX_DEPTH; depth++, at = at.getCause()) {
            String text = message(at);
            if (text.isEmpty() || NO_REASON.matcher(text).matches()) {
                if (at.getCause() != null || !messages.isEmpty()) {
                    continue;
                }
                text = at.getClass().getSimpleName();
            }
            String added = text;
            if (messages.stream().noneMatch(earlier -> earlier.contains(added))) {
                messages.removeIf(added::contains);
                messages.add(added);
            }
        }
        return messages.stream()
                .map(Quoted::line)
                .reduce((a, b) -> a + ": " + b)
                .orElse("");
    }

    private static String message(Throwable at) {
        if (at.getMessage() == null) {
            return "";
        }
        String message = CLASS_NAME
                .matcher(withoutStackTrace(at.getMessage()))
                .replaceAll("")
                .strip();
        // Hide secrets before truncating the message, because a secret may be recognizable only by its end.
        String text = withoutFinalPeriod(Secrets.hidden(message));
        // Some JDK exceptions have only a name as their message, as in "NoSuchFileException: /etc/keys".
        boolean sentence = text.isEmpty() || at instanceof KafkaException || text.indexOf(' ') > 0;
        return sentence ? text : at.getClass().getSimpleName() + ": " + text;
    }

    static String withoutFinalPeriod(String text) {
        return text.endsWith(".") && !text.endsWith("...") ? text.substring(0, text.length() - 1) : text;
    }

    /** Reduces a stack trace to its root cause. JAAS uses the whole trace of a login module's failure as a message. */
    private static String withoutStackTrace(String message) {
        int cause = message.lastIndexOf(CAUSED_BY);
        int start = cause < 0 ? 0 : cause + CAUSED_BY.length();
        int frames = message.indexOf("\n\t", start);
        return message.contains("\n\tat ") && frames >= 0
                ? message.substring(start, frames).replaceFirst("^" + PACKAGE, "")
                : message;
    }
}
