/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.connection.ByteOrderMark;
import dev.clienttelemetry.core.message.StateLog;
import dev.clienttelemetry.export.ExportResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.regex.Pattern;
import okhttp3.Headers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the headers of {@value #KEY}, so that a token can be rotated without a restart. The file is read for each
 * request, because a new token may leave its size and modification time unchanged. Messages do not quote the content,
 * since even a header's name may be a misplaced token. Thread-safe.
 */
final class HeadersFile {
    static final String KEY = "client.telemetry.otlp.headers.path";

    private static final Logger LOG = LoggerFactory.getLogger(HeadersFile.class);
    private static final int MAX_BYTES = 64 * 1024;
    private static final String INVALID = "is invalid: it must have one line of " + OtlpSettings.HEADERS_FORMAT;

    /**
     * Finds mistakes that the parser accepts, and after which the backend would reject every push: a header without a
     * value, a bare Base64 token with its padding, {@code Bearer%20} without a token, or a header that is commented out.
     */
    private static final Pattern MISTAKE = Pattern.compile("(^|,)[^=,]*+=[=\\s]*+(,|$)|%20\\s*+(,|$)|(^|,)\\s*+#");

    private final Path path;
    private final StateLog stateLog = new StateLog(LOG, System::nanoTime);

    @GuardedBy("this")
    private @Nullable Content lastValid;

    /** The last text that was invalid. It is not parsed again, because the parser may log warnings. */
    @GuardedBy("this")
    private String lastInvalid = "";

    private record Content(String text, Headers headers) {}

    HeadersFile(Path path) {
        this.path = path;
    }

    /**
     * Adds the file's last valid headers to others, and replaces those of the same name.
     *
     * @throws UnusableException if the file has never been valid. The caller must log this failure
     */
    Headers applyTo(Headers others) throws UnusableException {
        Headers own = current();
        Headers.Builder merged = others.newBuilder();
        own.names().forEach(merged::removeAll);
        return merged.addAll(own).build();
    }

    private synchronized Headers current() throws UnusableException {
        Content content = lastValid;
        try {
            String text = read();
            if (content == null || !content.text().equals(text)) {
                content = new Content(text, parse(text));
                lastValid = content;
                LOG.info("Using the headers in {}", path);
            }
            stateLog.recovered("The file " + path + " is valid again");
        } catch (UnusableException e) {
            if (content == null) {
                throw e;
            }
            stateLog.failed("The previous OTLP headers stay in use, because " + e.getMessage());
        }
        stateLog.tick();
        return content.headers();
    }

    private String read() throws UnusableException {
        try {
            // Opening a named pipe would block.
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            if (!file.isRegularFile() || file.size() > MAX_BYTES) {
                throw new UnusableException(path, "is not a regular file of at most " + MAX_BYTES + " bytes");
            }
            return new String(ByteOrderMark.strip(Files.readAllBytes(path)), StandardCharsets.UTF_8).strip();
        } catch (NoSuchFileException e) {
            throw new UnusableException(path, "does not exist");
        } catch (IOException e) {
            throw new UnusableException(path, "cannot be read (" + e.getClass().getSimpleName() + ")");
        }
    }

    @GuardedBy("this")
    private Headers parse(String text) throws UnusableException {
        if (text.isEmpty()) {
            throw new UnusableException(path, "is empty");
        }
        try {
            OtelProperties.Setting setting = new OtelProperties.Setting(KEY, text, path.toString());
            setting.require(!text.equals(lastInvalid) && !MISTAKE.matcher(text).find());
            Headers headers = OtlpSettings.parseHeaders(setting).build();
            setting.require(headers.size() > 0);
            return headers;
        } catch (RuntimeException mayQuoteSecrets) {
            lastInvalid = text;
            throw new UnusableException(path, INVALID);
        }
    }

    /** Signals that the file is missing, empty or invalid. */
    static final class UnusableException extends Exception {
        private static final long serialVersionUID = 1;

        private UnusableException(Path path, String problem) {
            super("the file " + path + " (" + KEY + ") " + problem);
        }

        /** Returns a result that keeps the pushes. Without the headers, the backend would reject them permanently. */
        ExportResult result() {
            return ExportResult.of(
                    ExportResult.Outcome.RETRY, ExportResult.HEADERS_FILE, "nothing is sent, because " + getMessage());
        }
    }
}
