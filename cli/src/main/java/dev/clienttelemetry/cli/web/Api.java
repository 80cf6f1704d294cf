/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.cli.web.server.Reply;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves the API, which returns the same JSON objects as the command line. */
final class Api {
    private static final ObjectWriter WRITER = Json.mapper().writer().without(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
    private static final Map<String, Function<Evaluation, List<?>>> COLLECTIONS = Map.of(
            "findings", evaluation -> evaluation.diagnosis().findings(),
            "resolved", evaluation -> evaluation.diagnosis().resolved(),
            "applications", evaluation -> evaluation.view().applications(),
            "instances", evaluation -> evaluation.view().instances(),
            "topics", evaluation -> evaluation.view().topics(),
            "traffic", evaluation -> evaluation.traffic().rows());

    private Api() {}

    static Reply reply(String collection, @Nullable Evaluation evaluation) {
        Function<Evaluation, List<?>> rows = COLLECTIONS.get(collection);
        if (rows == null) {
            return json(
                    404,
                    Map.of(
                            "error",
                            "the path must end with findings, resolved, applications, instances, topics or traffic"));
        }
        if (evaluation == null) {
            return json(503, Map.of("error", "the console is still replaying the telemetry topic"));
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("time", Instant.ofEpochMilli(evaluation.snapshot().timeMs()));
        document.put(collection, rows.apply(evaluation));
        document.put("not_checked", evaluation.diagnosis().notChecked());
        return json(200, document);
    }

    private static Reply json(int status, Object value) {
        return new Reply(status, "application/json", out -> WRITER.writeValue(out, value));
    }
}
