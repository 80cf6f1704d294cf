/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;

/**
 * A failed OAuth login. Login handlers quote the token or the endpoint's response, in which a secret can have any form,
 * and their wording changes between versions. This class therefore reveals only the text before the first quotation.
 */
public final class TokenFailure {
    private static final String LOGIN_FRAME = "OAuthBearerLoginModule.login(";
    private static final String CAUSED_BY = "Caused by: ";

    /** Matches a stack trace that names an I/O exception, or the sentence with which Kafka replaces that exception. */
    private static final Pattern FAILED_REQUEST = Pattern.compile(
            "(?m)^(?:Caused by: )?javax?\\.(?:io|net)\\.|error occurred while retrieving token from callback handler");

    /** Matches the exception classes at the start of a line, and captures the last class. */
    private static final Pattern CLASSES = Pattern.compile(
            "(?:Caused by: )?(?:(?<package>[a-z][\\w.]{0,200}\\.)(?<name>[A-Z][\\w$]*+(?:: |$))){1,10}");

    /**
     * Matches an opening bracket or quotation mark, an equals sign, or a colon. The colons of a URL and its hidden parts
     * do not count, because the HTTP status can follow the URL.
     */
    private static final Pattern QUOTATION =
            Pattern.compile("(?!" + Pattern.quote(Secrets.HIDDEN) + ")[(\\[{<\"`=]|(?<!\\w)'|:(?!//|\\d{1,5}\\b)");

    /** Matches what is safe to repeat from a quotation: RFC 6749's error codes and fields, and a proxy's status. */
    private static final Pattern SAFE_TERM = Pattern.compile("invalid_(?:request|client|grant|scope)"
            + "|unauthorized_client|unsupported_grant_type|access_denied|server_error|temporarily_unavailable"
            + "|no (?:access_token|expires_in)|HTTP/1\\.[01] \\d{3}");

    /** A sentence or a whole stack trace. JAAS and Kafka drop the cause of a failed login, so nothing else is left. */
    private final String message;

    TokenFailure(String message) {
        this.message = message;
    }

    /** Returns the failed OAuth login among an exception and its causes, if there is one. */
    public static Optional<TokenFailure> in(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(ExceptionText.MAX_DEPTH)
                .filter(at -> at instanceof LoginException && isFromOAuth(at))
                .findFirst()
                .map(at -> new TokenFailure(Objects.requireNonNullElse(at.getMessage(), "LoginException")));
    }

    private static boolean isFromOAuth(Throwable login) {
        String message = String.valueOf(login.getMessage());
        return message.contains(LOGIN_FRAME)
                || Arrays.toString(login.getStackTrace()).contains(LOGIN_FRAME)
                || FAILED_REQUEST.matcher(message).find();
    }

    /** Returns whether the request has failed, as opposed to the validation of the token that it has returned. */
    public boolean isFailedRequest() {
        return FAILED_REQUEST.matcher(message).find();
    }

    /**
     * Returns the innermost cause up to the first quotation, as one line without a final period. Later lines are ignored,
     * because a quoted response can itself contain a stack trace.
     */
    public String reason() {
        String reason = "";
        boolean network = false;
        for (String line : causes()) {
            Matcher classes = CLASSES.matcher(line);
            boolean hasClass = classes.lookingAt();
            String type = hasClass ? classes.group("name") : "";
            String text = Secrets.hidden(hasClass ? line.substring(classes.end()) : line);
            // The JDK's exceptions for DNS, connections and TLS do not quote a response, and neither do their causes.
            network |= hasClass && classes.group("package").matches("javax?\\.net\\..*");
            Matcher quotation = QUOTATION.matcher(text);
            if (!network && quotation.find()) {
                return Quoted.line(type + text.substring(0, quotation.start())) + omission();
            }
            reason = type + text;
        }
        return Quoted.line(ExceptionText.withoutFinalPeriod(reason));
    }

    /** Returns the first line of each exception in the message, outermost first. */
    private List<String> causes() {
        return Stream.concat(message.lines().limit(1), message.lines().filter(line -> line.startsWith(CAUSED_BY)))
                .limit(ExceptionText.MAX_DEPTH)
                .toList();
    }

    private String omission() {
        Matcher term = SAFE_TERM.matcher(message);
        return " (" + (term.find() ? term.group() + "; " : "") + "the rest is hidden)";
    }
}
