/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.clienttelemetry.convert.ConvertedPush;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.otlp.PushCheck;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.testing.client.RecordedPush;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures validation, labelling, coalescing and conversion on one core, compared with decoding and re-encoding. Every
 * method includes the cost of {@link #copy}, which makes the request thread's copy and advances its timestamps.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(2)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class ConversionBenchmark {
    static final String CONSUMER = "java-4.4.0-consumer-2";
    static final String PRODUCER = "java-4.4.0-producer-2";
    static final String LIBRDKAFKA = "librdkafka-2.15-producer-1";

    /** A payload of a real client. */
    @Param({CONSUMER, PRODUCER, LIBRDKAFKA})
    public String payload;

    /** The number of clients that push in turn. With many clients, their state does not fit into the CPU cache. */
    @Param({"1", "1000"})
    public int clients;

    private RecordedPush pushes;
    private ClientInstance[] instances;
    private BiFunction<ClientInstance, byte[], ConvertedPush> converter;
    private DecodeAndEncode usual;
    private long number;

    /** Creates the clients' state. */
    @Setup
    public void setUp() {
        pushes = new RecordedPush(payload);
        converter = Host.converter();
        ClientInstances registry = Host.instances();
        instances = new ClientInstance[clients];
        for (int i = 0; i < clients; i++) {
            instances[i] = registry.pushed(0x3f1d2c4b5a697887L, i, Host.CLIENT, 2000, false);
        }
        usual = new DecodeAndEncode(Host.CLIENT, "Px0sS1ppeIcAAAAAAAAAAA", "1");
    }

    /** Measures the copy, which all other methods include. */
    @Benchmark
    public byte[] copy() {
        return next();
    }

    /** Measures validation alone. */
    @Benchmark
    public byte[] check() throws MalformedPushException {
        byte[] push = next();
        PushCheck.check(push, push.length);
        return push;
    }

    /** Measures all the processing of a push before it is sent. */
    @Benchmark
    public ConvertedPush convert() throws MalformedPushException {
        ClientInstance instance = instances[(int) (number % clients)];
        byte[] push = next();
        PushCheck.check(push, push.length);
        return converter.apply(instance, push);
    }

    /** The baseline. */
    @Benchmark
    public byte[] decodeAndEncode() throws InvalidProtocolBufferException {
        return usual.convert(next());
    }

    private byte[] next() {
        return pushes.push(number++ / clients);
    }
}
