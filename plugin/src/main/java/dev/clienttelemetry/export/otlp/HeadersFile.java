/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.connection.FileContent;
import dev.clienttelemetry.core.connection.ReloadedFiles;
import dev.clienttelemetry.export.ExportResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import okhttp3.Headers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the headers of {@value #KEY} for each request, so that a token can be rotated without a restart. Messages do
 * not quote the content, since even a header's name may be a misplaced token. Thread-safe.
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
    private final ReloadedFiles<Headers> file;

    /** The last text that was invalid. It is not parsed again, because the parser may log warnings. */
    private volatile String lastInvalid = "";

    HeadersFile(Path path) {
        this.path = path;
        this.file = new ReloadedFiles<>(
                List.of(path),
                files -> parse(files.apply(path)),
                e -> LOG.warn("The previous OTLP headers stay in use, because {}", e.getMessage()));
    }

    /**
     * Adds the file's last valid headers to others, and replaces those of the same name.
     *
     * @throws UnusableException if the file has never been valid. The caller must log this failure
     */
    Headers applyTo(Headers others) throws UnusableException {
        Headers own;
        try {
            own = file.current();
        } catch (IOException e) {
            throw new UnusableException(e);
        }
        Headers.Builder merged = others.newBuilder();
        own.names().forEach(merged::removeAll);
        return merged.addAll(own).build();
    }

    private Headers parse(FileContent content) throws IOException {
        if (!content.problem().isEmpty()) {
            throw unusable(content.problem());
        }
        if (content.bytes().length > MAX_BYTES) {
            throw unusable("must have at most " + MAX_BYTES + " bytes");
        }
        String text = new String(content.bytes(), StandardCharsets.UTF_8).strip();
        if (text.isEmpty()) {
            throw unusable("is empty");
        }
        try {
            OtelProperties.Setting setting = new OtelProperties.Setting(KEY, text, path.toString());
            setting.require(!text.equals(lastInvalid) && !MISTAKE.matcher(text).find());
            Headers headers = OtlpSettings.parseHeaders(setting).build();
            setting.require(headers.size() > 0);
            LOG.info("Using the headers in {}", path);
            return headers;
        } catch (RuntimeException mayQuoteSecrets) {
            lastInvalid = text;
            throw unusable(INVALID);
        }
    }

    private IOException unusable(String problem) {
        return new IOException("the file " + path + " (" + KEY + ") " + problem);
    }

    /** Signals that the file is missing, empty or invalid. */
    static final class UnusableException extends Exception {
        private static final long serialVersionUID = 1;

        private UnusableException(IOException cause) {
            super(cause.getMessage());
        }

        /** Returns a result that keeps the pushes. Without the headers, the backend would reject them permanently. */
        ExportResult result() {
            return ExportResult.of(
                    ExportResult.Outcome.RETRY, ExportResult.HEADERS_FILE, "nothing is sent, because " + getMessage());
        }
    }
}
