/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.Batch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Records requests and lets the test answer them. It expects pushes whose bytes are words that end with a space. */
class HeldRequests extends TestExporter {
    final Deque<Held> open = new ConcurrentLinkedDeque<>();
    /** All requests so far, each written as its pushes separated by spaces. */
    final List<String> sent = new CopyOnWriteArrayList<>();

    record Held(String pushes, Consumer<ExportResult> onResult) {
        void answer(ExportResult.Outcome outcome) {
            answer(outcome, "as the test says");
        }

        void answer(ExportResult.Outcome outcome, String detail) {
            onResult.accept(ExportResult.of(outcome, "type", detail));
        }

        void retryAfter(long nanos) {
            onResult.accept(new ExportResult(ExportResult.Outcome.RETRY, "503", "HTTP 503", nanos, 0));
        }

        void rejected(long points) {
            onResult.accept(ExportResult.accepted(points, "no"));
        }
    }

    HeldRequests(Reachability reachability) {
        super(new Descriptor("test", "requests of a test", null, true, 0), reachability);
    }

    @Override
    public void export(Batch payload, Consumer<ExportResult> onResult) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            payload.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (out.size() != payload.size()) {
            throw new IllegalStateException("wrong size");
        }
        String pushes = out.toString(StandardCharsets.UTF_8).strip();
        sent.add(pushes);
        open.add(new Held(pushes, onResult));
    }

    /** Returns an exporter that sends in another way. */
    Exporter behind(BiConsumer<Batch, Consumer<ExportResult>> send) {
        return new HeldRequests(reachability) {
            @Override
            public void export(Batch batch, Consumer<ExportResult> onResult) {
                send.accept(batch, onResult);
            }
        };
    }

    Held next() {
        return open.removeFirst();
    }

    Held of(String push) {
        for (Held held : open) {
            if (List.of(held.pushes().split(" ")).contains(push)) {
                open.remove(held);
                return held;
            }
        }
        throw new IllegalStateException(push + " is not in flight");
    }

    void answerAll(Predicate<String> which, ExportResult.Outcome outcome) {
        for (Held held : List.copyOf(open)) {
            if (which.test(held.pushes())) {
                open.remove(held);
                held.answer(outcome);
            }
        }
    }

    @Override
    public void close() {

        while (!open.isEmpty()) {
            next().answer(ExportResult.Outcome.CANCELLED);
        }
    }
}
