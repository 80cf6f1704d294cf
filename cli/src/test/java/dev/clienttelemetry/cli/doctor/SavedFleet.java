/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.clienttelemetry.cli.fleet.Signal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Describes the cluster from which the resources {@code version-1.state} and {@code version-1.recording} were written.
 * After the first release, these files must never be regenerated, because they represent the files that users have.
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
        story.group("stuck", steady().stoppingAt(ofSeconds(SAVED - 600)));
        story.group("gone", steady().stoppingAt(ofSeconds(SAVED - 600))).leavesAt(ofSeconds(SAVED - 600));
        story.group("checkpoints", catchingUpEvery(ofSeconds(300)).stoppingAt(ofSeconds(SAVED)))
                .withoutMembers();
        story.group("nightly", catchingUpEvery(ofSeconds(86_400))).withoutMembers();
        story.group("repaired", steady().stalledBetween(ofSeconds(SAVED - 3000), ofSeconds(SAVED - 2400)));
        story.group("recovering", steady().stalledBetween(ofSeconds(SAVED - 600), ofSeconds(SAVED - 30)));
        story.group("slow", second -> 10 * second - 5 * Math.max(0, second - (SAVED - 900)));
        story.group("rewound", second -> 10 * second - (second == SAVED - 300 ? 50_000 : 0));
        story.group("debugging", steady().stoppingAt(ofSeconds(SAVED - 900)))
                .clientId("console-consumer")
                .leavesAt(ofSeconds(SAVED - 900));
        story.group("blue", noCommits())
                .commits("payments", 0, steady().stoppingAt(ofSeconds(SAVED - 1800)))
                .clientId("payments")
                .members(second -> second <= SAVED - 1800 ? List.of(member("b").assigned("payments", 0)) : List.of());
        story.group("green", noCommits())
                .commits("payments", 0, steady())
                .clientId("payments")
                .members(member("g").assigned("payments", 0))
                .exists(second -> second >= SAVED - 1890);
        story.client("cache")
                .position(steady().stoppingAt(ofSeconds(SAVED - 600)))
                .firstPushAt(ofSeconds(SAVED - 3570));
        story.client("checkout")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.RECORD_ERRORS, second -> second)
                .with(Signal.RECORDS_SENT, second -> second)
                .firstPushAt(ofSeconds(SAVED - 1770));
        return story;
    }
}
