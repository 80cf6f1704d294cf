/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.client;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Produces consecutive pushes from a recorded payload. The timestamps are current and advance with each push, so that
 * the intervals of its sums are contiguous like those of a real client.
 */
public final class RecordedPush {
    /** This is short, so that the timestamps stay current even if a test pushes much faster than a client. */
    private static final long INTERVAL_NANOS = 10_000_000;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] recorded;
    private int[] startsAt = new int[0];
    private int[] timesAt = new int[0];
    private final long createdEpochNanos = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());

    /**
     * Reads a recorded payload.
     *
     * @param payload the name of a resource in {@code /payloads}, without its extension
     */
    public RecordedPush(String payload) {
        this(read(payload));
    }

    /**
     * Uses the given payload instead of a recorded one.
     *
     * @param payload OTLP {@code MetricsData}
     */
    public RecordedPush(byte[] payload) {
        recorded = payload;
        try {
            find(CodedInputStream.newInstance(recorded), MetricsData.getDescriptor());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (timesAt.length == 0) {
            throw new IllegalArgumentException("no points in the payload");
        }
    }

    /** Returns recorded payloads of one client, all shifted by the same amount so that the last one ends now. */
    public static List<byte[]> current(String... payloads) {
        List<RecordedPush> pushes = Stream.of(payloads).map(RecordedPush::new).toList();
        RecordedPush last = pushes.get(pushes.size() - 1);
        long offset = last.createdEpochNanos - (long) LONGS.get(last.recorded, last.timesAt[0]);
        return pushes.stream().map(push -> push.moved(offset)).toList();
    }

    private byte[] moved(long offsetNanos) {
        byte[] push = recorded.clone();
        IntStream.concat(IntStream.of(startsAt), IntStream.of(timesAt))
                .forEach(at -> LONGS.set(push, at, (long) LONGS.get(recorded, at) + offsetNanos));
        return push;
    }

    /** Returns the bytes of one push in a new array, as the request thread passes them on. */
    public byte[] push(long number) {
        return push(epochNanos(number - 1), epochNanos(number));
    }

    /** Returns the time of a push. Push 0 ends when this object is created. */
    public long epochNanos(long number) {
        return createdEpochNanos + number * INTERVAL_NANOS;
    }

    /**
     * Returns the bytes of one push with the given start and end time.
     *
     * @param startUnixNanos when its interval began
     * @param endUnixNanos when it ended
     */
    public byte[] push(long startUnixNanos, long endUnixNanos) {
        byte[] push = recorded.clone();
        for (int at : timesAt) {
            LONGS.set(push, at, endUnixNanos);
        }
        for (int at : startsAt) {
            LONGS.set(push, at, startUnixNanos);
        }
        return push;
    }

    /** Returns its size in bytes. */
    public int size() {
        return recorded.length;
    }

    private void find(CodedInputStream in, Descriptor type) throws IOException {
        while (!in.isAtEnd()) {
            int tag = in.readTag();
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                int limit = in.pushLimit(in.readRawVarint32());
                find(in, field.getMessageType());
                in.popLimit(limit);
                continue;
            }
            if (field != null && type == NumberDataPoint.getDescriptor()) {
                int at = in.getTotalBytesRead();
                if (field.getNumber() == NumberDataPoint.START_TIME_UNIX_NANO_FIELD_NUMBER) {
                    startsAt = append(startsAt, at);
                } else if (field.getNumber() == NumberDataPoint.TIME_UNIX_NANO_FIELD_NUMBER) {
                    timesAt = append(timesAt, at);
                }
            }
            in.skipField(tag);
        }
    }

    private static int[] append(int[] array, int value) {
        int[] longer = Arrays.copyOf(array, array.length + 1);
        longer[array.length] = value;
        return longer;
    }

    private static byte[] read(String payload) {
        try (InputStream in = RecordedPush.class.getResourceAsStream("/payloads/" + payload + ".otlp")) {
            if (in == null) {
                throw new IllegalArgumentException("no payload " + payload);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
