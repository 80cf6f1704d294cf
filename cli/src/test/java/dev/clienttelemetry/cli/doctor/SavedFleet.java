/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.every;
import static dev.clienttelemetry.cli.doctor.Story.pausing;
import static dev.clienttelemetry.cli.doctor.Story.until;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.clienttelemetry.cli.fleet.Signal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Describes the cluster from which the resources {@code version-1.state} and {@code version-1.recording} were written,
 * by commit 038fd604. These files must never be regenerated, because they represent the files that users already have.
 */
public final class SavedFleet {
    /** The second at which the state was saved, after three days and three hours. The recording starts 15 s later. */
    public static final long SAVED = 75 * 3600;

    private static final ObjectMapper JSON = new ObjectMapper();

    private SavedFleet() {}

    /** Returns the content of {@code version-1.state} or {@code version-1.recording}. */
    public static byte[] file(String extension) throws IOException {
        try (InputStream in = SavedFleet.class.getResourceAsStream("version-1." + extension)) {
            return in.readAllBytes();
        }
    }

    static JsonNode json(byte[] state) throws IOException {
        return JSON.readTree(new GZIPInputStream(new ByteArrayInputStream(state)));
    }

    /** Returns {@code version-1.state} after a change to its JSON. */
    public static byte[] editedState(Consumer<ObjectNode> edit) throws IOException {
        ObjectNode state = (ObjectNode) json(file("state"));
        edit.accept(state);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        JSON.writeValue(new GZIPOutputStream(bytes), state);
        return bytes.toByteArray();
    }

    static Story story() {
        Story story = new Story();
        story.group("stuck", until(SAVED - 600));
        story.group("gone", until(SAVED - 600)).leavesAt(SAVED - 600);
        story.group("checkpoints", every(300, SAVED)).members(second -> "");
        story.group("nightly", every(86_400, NEVER)).members(second -> "");
        story.group("repaired", pausing(SAVED - 3000, SAVED - 2400));
        story.group("recovering", pausing(SAVED - 600, SAVED - 30));
        story.group("slow", second -> 10 * second - 5 * Math.max(0, second - (SAVED - 900)));
        story.group("rewound", second -> 10 * second - (second == SAVED - 300 ? 50_000 : 0));
        story.group("debugging", until(SAVED - 900))
                .clientId("console-consumer")
                .leavesAt(SAVED - 900);
        story.group("blue", second -> -1)
                .commits("payments", 0, until(SAVED - 1800))
                .clientId("payments")
                .members(second -> second <= SAVED - 1800 ? "b=payments-0" : "");
        story.group("green", second -> -1)
                .commits("payments", 0, until(NEVER))
                .clientId("payments")
                .members(second -> "g=payments-0")
                .exists(second -> second >= SAVED - 1890);
        story.client("cache").position(until(SAVED - 600)).pushes(SAVED - 3570, NEVER, 60);
        story.client("checkout")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.RECORD_ERRORS, second -> second)
                .with(Signal.RECORDS_SENT, second -> second)
                .pushes(SAVED - 1770, NEVER, 60);
        return story;
    }
}
