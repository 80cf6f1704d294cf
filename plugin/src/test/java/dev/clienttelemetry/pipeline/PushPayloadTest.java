/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.clienttelemetry.convert.Codec;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.otlp.RejectionReason;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

public class PushPayloadTest {
    private static final byte[] PUSH = resource("/payloads/java-4.4.0-consumer-1.otlp");
    private final PushPayload payloads = new PushPayload(1_048_576, true);

    @Test
    void aPlainPayloadIsCopiedOut() throws Exception {
        ByteBuffer data = ByteBuffer.wrap(PUSH.clone());

        byte[] valid = payloads.read(data);

        assertThat(valid).isEqualTo(PUSH).isNotSameAs(data.array());
    }

    @ParameterizedTest
    @ValueSource(strings = {"slice", "direct", "read-only"})
    void theHostsBufferIsNotModified(String kind) throws Exception {
        byte[] network = new byte[PUSH.length + 20];
        System.arraycopy(PUSH, 0, network, 7, PUSH.length);
        ByteBuffer data =
                switch (kind) {
                    case "direct" -> ByteBuffer.allocateDirect(network.length).put(network);
                    case "read-only" -> ByteBuffer.wrap(network).asReadOnlyBuffer();
                    default ->
                        ByteBuffer.wrap(network, 3, network.length - 3).slice().position(0);
                };
        int start = kind.equals("slice") ? 4 : 7;
        data.position(start).limit(start + PUSH.length);

        byte[] valid = payloads.read(data);

        assertThat(valid).isEqualTo(PUSH);
        assertThat(data.position()).isEqualTo(start);
        assertThat(data.limit()).isEqualTo(start + PUSH.length);
    }

    @ParameterizedTest
    @EnumSource
    void decompressesForKafka37(Codec codec) throws Exception {
        byte[] compressed = compress(codec, PUSH);

        assertThat(Codec.recognise(compressed)).isEqualTo(codec);
        assertThat(payloads.read(ByteBuffer.wrap(compressed))).isEqualTo(PUSH);
    }

    @Test
    void aRawBlockOfSnappyFromFranzGoIsDecompressed() throws Exception {
        byte[] raw = resource("/payloads/franz-go-raw-snappy.bin");

        byte[] valid = payloads.read(ByteBuffer.wrap(raw));

        assertThat(MetricsData.parseFrom(valid)
                        .getResourceMetrics(0)
                        .getScopeMetrics(0)
                        .getScope()
                        .getName())
                .isEqualTo("kgo");
        assertThat(new PushPayload(valid.length, true).read(ByteBuffer.wrap(raw)))
                .isEqualTo(valid);
        assertThat(new PushPayload(valid.length - 1, true).read(ByteBuffer.wrap(raw)))
                .isNull();
        assertThatThrownBy(() -> new PushPayload(1_048_576, false).read(ByteBuffer.wrap(raw)))
                .isInstanceOf(MalformedPushException.class);
    }

    @Test
    void everyTruncationAndBitFlipOfARawSnappyBlockIsHandled() {
        byte[] raw = resource("/payloads/franz-go-raw-snappy.bin");
        Random random = new Random(7);
        for (int i = 0; i < 5000; i++) {
            byte[] hostile = Arrays.copyOf(raw, random.nextInt(raw.length + 1));
            for (int flips = random.nextInt(4); flips > 0 && hostile.length > 0; flips--) {
                hostile[random.nextInt(hostile.length)] ^= (byte) (1 << random.nextInt(8));
            }
            try {
                payloads.read(ByteBuffer.wrap(hostile));
            } catch (MalformedPushException refused) {
                assertThat(refused.getMessage()).isNotBlank();
            }
        }
    }

    @Test
    void aRawBlockOfSnappyThatClaimsGigabytesIsRejectedWithoutAllocatingThem() {
        assertRejected(
                new byte[] {(byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 7, 1}, RejectionReason.INVALID_TAG);
    }

    @ParameterizedTest
    @EnumSource
    void compressedBytesAreMalformedIfTheHostDecompresses(Codec codec) throws Exception {
        byte[] compressed = compress(codec, PUSH);

        assertThatThrownBy(() -> new PushPayload(1_048_576, false).read(ByteBuffer.wrap(compressed)))
                .isInstanceOf(MalformedPushException.class)
                .hasMessageNotContaining("decompress");
    }

    @ParameterizedTest
    @EnumSource
    void theSizeLimitAppliesAfterDecompression(Codec codec) throws Exception {
        byte[] compressed = compress(codec, PUSH);

        assertThat(new PushPayload(Integer.MAX_VALUE, true).read(ByteBuffer.wrap(compressed)))
                .isEqualTo(PUSH);
        assertThat(new PushPayload(PUSH.length, true).read(ByteBuffer.wrap(compressed)))
                .isEqualTo(PUSH);
        assertThat(new PushPayload(PUSH.length - 1, true).read(ByteBuffer.wrap(compressed)))
                .isNull();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("extended")
    void aDecompressionBombStopsAtTheLimit(Codec codec) throws Exception {
        byte[] compressed = compress(codec, new byte[200_000_000]);

        assertThat(payloads.read(ByteBuffer.wrap(compressed))).isNull();
    }

    @Test
    void aSnappyBlockThatClaimsGigabytesCausesNoAllocation() {
        byte[] header = {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0, 0, 0, 0, 1, 0, 0, 0, 1};
        byte[] hugeChunk = concat(header, new byte[] {0x7f, (byte) 0xff, (byte) 0xff, (byte) 0xff, 1, 2, 3});
        byte[] hugeResult =
                concat(header, new byte[] {0, 0, 0, 6, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 7, 1});

        assertRejected(hugeChunk, RejectionReason.UNDECOMPRESSABLE);
        assertThat(Codec.recognise(hugeResult)).isEqualTo(Codec.SNAPPY);
        assertRejected(hugeResult, RejectionReason.UNDECOMPRESSABLE);
    }

    @ParameterizedTest
    @EnumSource
    void corruptCompressionIsRejected(Codec codec) throws Exception {
        byte[] compressed = compress(codec, PUSH);
        byte[] garbled = compressed.clone();
        new Random(1).nextBytes(garbled);
        System.arraycopy(compressed, 0, garbled, 0, 8);

        assertRejected(Arrays.copyOf(compressed, compressed.length / 2), RejectionReason.UNDECOMPRESSABLE);
        assertRejected(garbled, RejectionReason.UNDECOMPRESSABLE);
    }

    @ParameterizedTest
    @EnumSource
    void everyTruncationAndBitFlipOfACompressedPayloadIsHandled(Codec codec) throws Exception {
        byte[] compressed = compress(codec, Arrays.copyOf(PUSH, 2000));
        Random random = new Random(7);
        for (int i = 0; i < 2000; i++) {
            byte[] hostile = Arrays.copyOf(compressed, 8 + random.nextInt(compressed.length - 8));
            for (int flips = random.nextInt(4); flips > 0; flips--) {
                hostile[4 + random.nextInt(hostile.length - 4)] ^= (byte) (1 << random.nextInt(8));
            }
            try {
                payloads.read(ByteBuffer.wrap(hostile));
            } catch (MalformedPushException refused) {
                assertThat(refused.getMessage()).isNotBlank();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void decompressedBytesAreChecked(Codec codec) throws Exception {
        byte[] compressed = compress(codec, Arrays.copyOf(PUSH, PUSH.length - 1));

        assertRejected(compressed, RejectionReason.TRUNCATED);
    }

    /** librdkafka names its scope after the client id, and cuts that name at 127 bytes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theInvalidBytesOfAScopesNameAreOverwrittenInTheCopy(boolean compressed) throws Exception {
        byte[] cut = Arrays.copyOf("訂".repeat(43).getBytes(StandardCharsets.UTF_8), 127);
        byte[] name = field(1, cut);
        // The second scope has its name after its version.
        byte[] push = concat(scope(name), scope(concat(field(2, new byte[] {'1'}), field(1, hex("e8a861ffc3a4")))));
        byte[] sent = compressed ? compress(Codec.ZSTD, push) : push;
        ByteBuffer data = ByteBuffer.wrap(sent.clone());

        byte[] valid = payloads.read(data);

        assertThat(MetricsData.parseFrom(valid).getResourceMetricsList())
                .extracting(resource -> resource.getScopeMetrics(0).getScope().getName())
                .containsExactly("訂".repeat(42) + "?", "??a?ä");
        assertThat(valid).hasSameSizeAs(push);
        assertThat(data.array()).isEqualTo(sent);
    }

    @Test
    void anInvalidScopeNameExcusesNoOtherFault() {
        byte[] name = field(1, hex("e8"));

        assertRejected(scope(concat(name, field(2, hex("e8")))), RejectionReason.INVALID_UTF8);
        assertRejected(scope(concat(name, field(3, name))), RejectionReason.INVALID_UTF8);
        assertRejected(concat(scope(name), field(1, field(2, field(2, name)))), RejectionReason.INVALID_UTF8);
        assertRejected(scope(concat(name, name)), RejectionReason.REPEATED_SINGULAR);
        assertRejected(concat(scope(name), hex("0a05")), RejectionReason.TRUNCATED);
    }

    /** A replacement that scans the rest of the name again for each byte would not finish. */
    @Test
    void aScopeNameMayConsistOnlyOfInvalidBytes() throws Exception {
        byte[] name = new byte[1_000_000];
        Arrays.fill(name, (byte) 0xff);

        assertThat(payloads.read(ByteBuffer.wrap(scope(field(1, name)))))
                .isEqualTo(scope(field(1, "?".repeat(name.length).getBytes(StandardCharsets.US_ASCII))));
    }

    private static byte[] scope(byte[] fields) {
        return field(1, field(2, field(1, fields)));
    }

    private static byte[] field(int number, byte[] content) {
        UnknownFieldSet.Field value = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(content))
                .build();
        return UnknownFieldSet.newBuilder().addField(number, value).build().toByteArray();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private void assertRejected(byte[] bytes, RejectionReason reason) {
        assertThatThrownBy(() -> payloads.read(ByteBuffer.wrap(bytes)))
                .asInstanceOf(InstanceOfAssertFactories.type(MalformedPushException.class))
                .extracting(MalformedPushException::reason)
                .isEqualTo(reason);
    }

    public static byte[] compress(Codec codec, byte[] bytes) throws IOException {
        ByteBufferOutputStream compressed = new ByteBufferOutputStream(1024);
        Compression compression =
                Compression.of(codec.name().toLowerCase(java.util.Locale.ROOT)).build();
        try (OutputStream out = compression.wrapForOutput(compressed, (byte) 2)) {
            out.write(bytes);
        }
        ByteBuffer buffer = compressed.buffer().flip();
        byte[] result = new byte[buffer.remaining()];
        buffer.get(result);
        return result;
    }

    public static byte[] resource(String name) {
        try (InputStream in = PushPayloadTest.class.getResourceAsStream(name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] concat(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
