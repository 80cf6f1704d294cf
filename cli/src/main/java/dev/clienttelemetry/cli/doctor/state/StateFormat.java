/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.state;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.clienttelemetry.cli.finding.HumanFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads a {@link SavedState} as gzip-compressed JSON. The gzip checksum detects a corrupt file. Thread-safe.
 */
public final class StateFormat {
    /** The maximum size of the uncompressed JSON, which bounds the heap that a forged file or recording can use. */
    public static final int MAX_BYTES = 64 << 20;

    private static final int VERSION = 1;

    /**
     * Clients choose some of the property names, so canonicalization is disabled to rule out hash collisions in
     * Jackson's symbol table.
     */
    static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .build())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private StateFormat() {}

    /**
     * Serializes a state for {@link #read}. If the state exceeds {@link #MAX_BYTES}, the least important consumers and
     * findings are omitted.
     *
     * @param omitted receives the number of omitted entries, even if it is 0
     */
    public static byte[] write(SavedState state, IntConsumer omitted) {
        return write(state, MAX_BYTES, omitted);
    }

    static byte[] write(SavedState state, int maxBytes, IntConsumer omitted) {
        Content content = new Content(state, maxBytes);
        // Clients can forge any number of applications and findings, so data from the Admin API has priority.
        content.addOpenFindingsAndConsumers(false);
        content.addOpenFindingsAndConsumers(true);
        state.resolved().forEach(content::addResolved);
        omitted.accept(content.omitted());

        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            content.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Reads a state, and drops the consumers and findings that this release cannot parse.
     *
     * @param log receives a message if anything is dropped
     * @throws IOException if the bytes are corrupt or too large, or have another format version
     */
    public static SavedState read(byte[] bytes, Consumer<String> log) throws IOException {
        JsonNode root = MAPPER.readTree(decompress(bytes));
        int version = root.path("version").asInt();
        if (version != VERSION) {
            throw new IOException("the state has version " + version + ", but this release reads version " + VERSION);
        }
        Map<String, SavedConsumer> consumers = new TreeMap<>();
        List<SavedFinding.Open> open = new ArrayList<>();
        List<SavedFinding> resolved = new ArrayList<>();
        JsonNode allConsumers = root.path("consumers");
        JsonNode allOpen = root.at("/findings/open");
        JsonNode allResolved = root.at("/findings/resolved");
        allConsumers.properties().forEach(entry -> parse(entry.getValue(), SavedConsumer.class)
                .ifPresent(consumer -> consumers.put(entry.getKey(), consumer)));
        allOpen.forEach(node -> parse(node, SavedFinding.Open.class)
                .flatMap(StateFormat::parsable)
                .ifPresent(open::add));
        allResolved.forEach(node -> parse(node, SavedFinding.class)
                .filter(finding -> isParsable(finding) && finding.end() != null)
                .ifPresent(resolved::add));

        int droppedConsumers = allConsumers.size() - consumers.size();
        int droppedFindings = allOpen.size() - open.size() + allResolved.size() - resolved.size();
        if (droppedConsumers + droppedFindings > 0) {
            log.accept("This release cannot understand " + HumanFormat.count(droppedFindings, "finding")
                    + " and the baselines of " + HumanFormat.count(droppedConsumers, "consumer")
                    + " in the saved state. Another release may have written these entries."
                    + " They were dropped, and the rest was restored.");
        }
        return new SavedState(root.path("clusterId").asText(""), consumers, open, resolved);
    }

    private static byte[] decompress(byte[] bytes) throws IOException {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            byte[] json = in.readNBytes(MAX_BYTES);
            if (in.read() >= 0) {
                throw new IOException("the state is larger than " + (MAX_BYTES >> 20) + " MiB");
            }
            return json;
        }
    }

    private static <T> Optional<T> parse(JsonNode node, Class<T> type) {
        try {
            return Optional.ofNullable(MAPPER.treeToValue(node, type));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns an open finding if it can be parsed. If only its most severe form cannot, which may have had another
     * rule, the current form replaces that one.
     */
    private static Optional<SavedFinding.Open> parsable(SavedFinding.Open open) {
        SavedFinding worst = isParsable(open.worst()) ? open.worst() : open.finding();
        return Optional.of(new SavedFinding.Open(
                        open.finding(), worst, open.event(), open.reportedMs(), open.observedMs()))
                .filter(each -> isParsable(each.finding()));
    }

    private static boolean isParsable(@Nullable SavedFinding finding) {
        try {
            return finding != null && finding.toFinding() != null;
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Collects the JSON of as many entries as fit into the limit. */
    private static final class Content {
        /** Covers the names and brackets around the entries. */
        private static final int FRAME_BYTES = 100;

        private final SavedState state;
        private final Map<String, String> consumers = new TreeMap<>();
        private final Map<String, String> open = new HashMap<>();
        private final List<String> resolved = new ArrayList<>();
        private long freeBytes;

        Content(SavedState state, int maxBytes) {
            this.state = state;
            freeBytes = (long) maxBytes - FRAME_BYTES - size(json(state.clusterId()));
        }

        void addOpenFindingsAndConsumers(boolean pushed) {
            Map<String, SavedConsumer> remaining = new LinkedHashMap<>(state.consumers());
            for (SavedFinding.Open each : state.open()) {
                String id = each.finding().id();
                SavedConsumer consumer = remaining.remove(id);
                // A finding without its consumer would resolve after a restart, as if the group had been deleted.
                if ((each.finding().principal() != null) == pushed && (consumer == null || addConsumer(id, consumer))) {
                    fit(each, 0).ifPresent(json -> open.put(id, json));
                }
            }
            remaining.forEach((id, consumer) -> {
                if ((consumer.application() != null) == pushed) {
                    addConsumer(id, consumer);
                }
            });
        }

        private boolean addConsumer(String id, SavedConsumer consumer) {
            fit(consumer, size(json(id))).ifPresent(json -> consumers.put(id, json));
            return consumers.containsKey(id);
        }

        void addResolved(SavedFinding finding) {
            fit(finding, 0).ifPresent(resolved::add);
        }

        private Optional<String> fit(Object entry, int nameBytes) {
            String json = json(entry);
            if (nameBytes + size(json) > freeBytes) {
                return Optional.empty();
            }
            freeBytes -= nameBytes + size(json);
            return Optional.of(json);
        }

        /** Returns the bytes of a name or a value with its separator. */
        private static int size(String json) {
            return json.getBytes(StandardCharsets.UTF_8).length + 1;
        }

        private static String json(Object value) {
            try {
                return MAPPER.writeValueAsString(value);
            } catch (JsonProcessingException e) {
                throw new UncheckedIOException(e);
            }
        }

        int omitted() {
            return (state.consumers().size() - consumers.size())
                    + (state.open().size() - open.size())
                    + (state.resolved().size() - resolved.size());
        }

        void writeTo(OutputStream out) throws IOException {
            // This encoder replaces unpaired surrogates, which Jackson would write but then reject in a property name.
            try (JsonGenerator json = MAPPER.createGenerator(new OutputStreamWriter(out, StandardCharsets.UTF_8))) {
                json.writeStartObject();
                json.writeNumberField("version", VERSION);
                json.writeStringField("clusterId", state.clusterId());
                json.writeObjectFieldStart("consumers");
                for (Map.Entry<String, String> consumer : consumers.entrySet()) {
                    json.writeFieldName(consumer.getKey());
                    json.writeRawValue(consumer.getValue());
                }
                json.writeEndObject();
                json.writeObjectFieldStart("findings");
                json.writeArrayFieldStart("open");
                for (SavedFinding.Open each : state.open()) {
                    if (open.containsKey(each.finding().id())) {
                        json.writeRawValue(open.get(each.finding().id()));
                    }
                }
                json.writeEndArray();
                json.writeArrayFieldStart("resolved");
                for (String finding : resolved) {
                    json.writeRawValue(finding);
                }
                json.writeEndArray();
                json.writeEndObject();
                json.writeEndObject();
            }
        }
    }
}
