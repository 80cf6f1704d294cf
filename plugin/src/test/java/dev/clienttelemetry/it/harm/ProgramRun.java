/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it.harm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs one program in its own thread group, and prints what the application observes as lines of the form {@code NAME EVENT}.
 * A run's name is {@code RELEASE_KIND_MOMENT}. The moment says when the program closes its client, and is also the name of its
 * input topic. {@code programs.py} does the same for librdkafka.
 */
final class ProgramRun extends ThreadGroup {
    /** The moment right after the first unit of work. */
    static final String FIRST = "first";

    /** The moment after a push, which the test announces with a file of this name. The program works again before it closes. */
    static final String PUSHED = "pushed";

    /** The moment at which the broker is down, which the test announces in the same way. */
    static final String DOWN = "down";

    /** Gives a client time to notice the lost connection, so that both sides close from the same state. */
    private static final int POLLS_WHILE_DOWN = 5;

    /** Less than the timeout, because the share consumer of 4.1 gives up after 24 to 30 seconds while the broker is down. */
    private static final Duration TIMED_OUT = Program.CLOSE_TIMEOUT.minusSeconds(10);

    private ProgramRun(String name) {
        super(name);
    }

    /** Starts runs concurrently. The arguments are the bootstrap servers and the names of the runs. */
    public static void main(String[] arguments) {
        for (String name : List.of(arguments).subList(1, arguments.length)) {
            ProgramRun run = new ProgramRun(name);
            new Thread(run, () -> run.run(arguments[0]), name).start();
        }
    }

    /** Reports an exception for the run that started the current thread. */
    static void reportException(Throwable e) {
        Thread.currentThread().getThreadGroup().uncaughtException(Thread.currentThread(), e);
    }

    @Override
    public void uncaughtException(Thread thread, Throwable e) {
        e.printStackTrace();
        report("threw " + e.getClass().getName());
    }

    private void run(String servers) {
        String[] parts = getName().split("_");
        try {
            Program program = Program.of(parts[1], servers, getName(), parts[2]);
            workUntil(parts[2], program);
            close(program);
            reportThreadsLeft();
        } catch (Throwable e) {
            reportException(e);
        }
        report("ended");
    }

    private void workUntil(String moment, Program program) throws Exception {
        report("worked " + program.work());
        while (!moment.equals(FIRST) && !Files.exists(Path.of(moment))) {
            program.idle();
        }
        if (moment.equals(PUSHED)) {
            report("worked " + program.work());
        } else if (moment.equals(DOWN)) {
            for (int i = 0; i < POLLS_WHILE_DOWN; i++) {
                program.idle();
            }
        }
    }

    private void close(Program program) {
        long start = System.nanoTime();
        try {
            program.close();
        } catch (RuntimeException e) {
            reportException(e);
        }
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        System.err.println(getName() + " closed in " + took.toMillis() + " ms");
        report(took.compareTo(TIMED_OUT) < 0 ? "closed" : "timed out in close");
    }

    private void reportThreadsLeft() throws InterruptedException {
        long deadline = System.nanoTime() + Program.CLOSE_TIMEOUT.toNanos();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getThreadGroup() == this && thread != Thread.currentThread()) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
                if (thread.isAlive()) {
                    report("left the thread " + thread.getName());
                    System.err.println(thread.getName() + " is at " + Arrays.toString(thread.getStackTrace()));
                }
            }
        }
    }

    private void report(String event) {
        System.out.println(getName() + " " + event);
    }
}
