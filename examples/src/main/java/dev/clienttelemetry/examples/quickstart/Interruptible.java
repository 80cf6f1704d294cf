/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs an example so that Ctrl-C stops its processes and removes its files before the JVM exits. */
@SuppressWarnings("checkstyle:sleep") // Paces the demo.
final class Interruptible {
    private static final int CLEANUP_SECONDS = 30;

    private final CountDownLatch cleanedUp = new CountDownLatch(1);
    private volatile boolean interrupted;

    /** Runs on the caller's thread, which Ctrl-C interrupts. */
    interface Body {
        void run() throws IOException, InterruptedException, ExecutionException, TimeoutException;
    }

    /** Returns the exit code: 1 if the body failed or was interrupted, else 0. */
    int run(Body body) {
        Thread running = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> interrupt(running), "quickstart-interrupt"));
        try {
            body.run();
            return 0;
        } catch (IOException | InterruptedException | ExecutionException | TimeoutException e) {
            System.err.println(interrupted ? "Stopped." : "Failed: " + e.getMessage());
            return 1;
        } finally {
            cleanedUp.countDown();
        }
    }

    /** Sleeps. Keeps the interrupt flag, so that the cleanup after Ctrl-C does not wait for stopped processes. */
    static void pause(Duration duration) throws InterruptedException {
        try {
            Thread.sleep(duration.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw e;
        }
    }

    /** Waits for the cleanup, because the JVM exits when this hook returns. */
    private void interrupt(Thread running) {
        if (cleanedUp.getCount() == 0) {
            return;
        }
        interrupted = true;
        running.interrupt();
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
        try {
            cleanedUp.await(CLEANUP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
