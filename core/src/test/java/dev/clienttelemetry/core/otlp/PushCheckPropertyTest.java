/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import dev.clienttelemetry.testing.otlp.FieldSequences;
import dev.clienttelemetry.testing.otlp.RandomPushes;
import dev.clienttelemetry.testing.otlp.WireMessage;
import dev.clienttelemetry.testing.otlp.WireRules;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the structural validation with protobuf's own parser and with rules derived from the schema. */
class PushCheckPropertyTest {
    @Property
    void officialEncodingsAreAccepted(Generator random) {
        MetricsData data = new RandomPushes(random).any();
        assertThat(refusal(data.toByteArray())).isEmpty();
    }

    @Property
    void everyLegalFormOfTheSameDataIsAccepted(Generator random) throws InvalidProtocolBufferException {
        MetricsData data = new RandomPushes(random).any();
        byte[] bytes = WireMessage.of(data).rewritten(random).toBytes();

        assertThat(MetricsData.parseFrom(bytes)).isEqualTo(data);
        assertThat(WireRules.fault(bytes)).isEmpty();
        assertThat(refusal(bytes)).as("%s", hex(bytes)).isEmpty();
    }

    @Property(runs = 400)
    void eachFaultIsRejectedWithItsReason(Generator random) {
        WireFault fault = random.oneOf(WireFault.values());
        WireMessage message = random.until(
                () -> WireMessage.of(new RandomPushes(random).any()), each -> fault.putAnywhere(each, random));
        byte[] bytes = message.toBytes();

        assertThat(refusal(bytes)).as("%s", hex(bytes)).isPresent().get().isIn(fault.names());
    }

    @Property
    void mutatedBytesAreAcceptedExactlyIfTheyAreValid(Generator random) {
        MetricsData data = new RandomPushes(random).any();
        byte[] bytes = mutated(WireMessage.of(data).rewritten(random).toBytes(), random);

        assertJudgedRightly(bytes);
    }

    @Property
    void anyBytesAreAcceptedExactlyIfTheyAreValid(Generator random) {
        byte[] bytes = random.bytes(255);
        assertJudgedRightly(bytes);
    }

    @Property
    void onlyTheGivenLengthIsRead(Generator random) {
        MetricsData data = new RandomPushes(random).any();
        byte[] behind = random.bytes(255);
        byte[] bytes = data.toByteArray();
        byte[] longer = Arrays.copyOf(bytes, bytes.length + behind.length);
        System.arraycopy(behind, 0, longer, bytes.length, behind.length);

        assertThat(refusal(longer, bytes.length)).isEmpty();
    }

    @Property
    void everyTruncationIsValidatedCorrectly(Generator random) {
        MetricsData data = new RandomPushes(random).any();
        int cut = random.between(0, 400);
        byte[] bytes = data.toByteArray();
        assertJudgedRightly(Arrays.copyOf(bytes, Math.max(0, bytes.length - cut)));
    }

    @Test
    @Tag("extended")
    void everySequenceOfFieldsIsValidatedCorrectly() {
        for (FieldSequences place : FieldSequences.values()) {
            for (byte[] push : place.pushes()) {
                assertJudgedRightly(push);
            }
            for (byte[] push : place.pushes(2, 2)) {
                assertJudgedRightly(push);
            }
            for (byte[] push : place.cutPushes()) {
                assertJudgedRightly(push);
            }
        }
    }

    @Test
    @Tag("extended")
    void theFastPathsValidateEveryByteOfAField() {
        byte[] changes = {1, 2, 0x10, 0x7F, (byte) 0x80, (byte) 0xFF};
        for (FieldSequences place : FieldSequences.values()) {
            for (byte[] push : place.pushes(place == FieldSequences.VALUE ? 1 : 2, 1)) {
                for (int at = 0; at < push.length; at++) {
                    byte right = push[at];
                    for (byte change : changes) {
                        push[at] = (byte) (right ^ change);
                        assertJudgedRightly(push);
                    }
                    push[at] = right;
                }
            }
        }
    }

    @Test
    void aNestingDepthOf32IsAcceptedButNot33() {
        for (Place place : Place.values()) {
            for (int depth = 20; depth <= 40; depth++) {
                assertThat(refusal(place.nested(depth).toByteArray()))
                        .as("%s %d", place, depth)
                        .isEqualTo(depth <= 32 ? Optional.empty() : Optional.of(RejectionReason.TOO_DEEP));
            }
        }
    }

    @Test
    void theTestsAndTheRulesAgreeOnTheNestingDepth() {
        for (Place place : Place.values()) {
            for (int depth = 20; depth < 40; depth++) {
                assertThat(WireRules.fault(place.nested(depth).toByteArray()).isPresent())
                        .as("%s %d", place, depth)
                        .isEqualTo(depth > 32);
            }
        }
    }

    @Test
    void unknownFieldsAreNotInspected() {
        byte[] nonsense = new byte[64];
        Arrays.fill(nonsense, (byte) 0xFF);
        MetricsData data = MetricsData.newBuilder()
                .setUnknownFields(com.google.protobuf.UnknownFieldSet.newBuilder()
                        .addField(
                                17,
                                com.google.protobuf.UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(ByteString.copyFrom(nonsense))
                                        .build())
                        .build())
                .build();
        assertThat(refusal(data.toByteArray())).isEmpty();
    }

    /** The places where values can be nested. */
    enum Place {
        RESOURCE_ATTRIBUTE(3),
        SCOPE_ATTRIBUTE(4),
        METRIC_METADATA(4),
        POINT_ATTRIBUTE(6),
        EXEMPLAR_ATTRIBUTE(7);

        private final int parents;

        Place(int parents) {
            this.parents = parents;
        }

        /** Returns data with the given number of messages on its longest path. */
        MetricsData nested(int depth) {
            KeyValue attribute = KeyValue.newBuilder()
                    .setKey("k")
                    .setValue(value(depth - parents - 1))
                    .build();
            MetricsData.Builder data = MetricsData.newBuilder();
            switch (this) {
                case RESOURCE_ATTRIBUTE ->
                    data.addResourceMetricsBuilder().getResourceBuilder().addAttributes(attribute);
                case SCOPE_ATTRIBUTE ->
                    data.addResourceMetricsBuilder()
                            .addScopeMetricsBuilder()
                            .getScopeBuilder()
                            .addAttributes(attribute);
                default -> {
                    Metric.Builder metric = data.addResourceMetricsBuilder()
                            .addScopeMetricsBuilder()
                            .addMetricsBuilder();
                    switch (this) {
                        case METRIC_METADATA -> metric.addMetadata(attribute);
                        case POINT_ATTRIBUTE ->
                            metric.getGaugeBuilder().addDataPointsBuilder().addAttributes(attribute);
                        default ->
                            metric.getSumBuilder()
                                    .addDataPointsBuilder()
                                    .addExemplarsBuilder()
                                    .addFilteredAttributes(attribute);
                    }
                }
            }
            return data.build();
        }

        private static AnyValue value(int messages) {
            AnyValue.Builder value = AnyValue.newBuilder();
            if (messages >= 3 && messages % 2 == 0) {
                KeyValue.Builder entry = value.getKvlistValueBuilder().addValuesBuilder();
                if (messages > 3) {
                    entry.setValue(value(messages - 3));
                }
            } else if (messages >= 3) {
                value.getArrayValueBuilder().addValues(value(messages - 2));
            } else if (messages == 2) {
                value.setArrayValue(ArrayValue.getDefaultInstance());
            }
            return value.build();
        }
    }

    private static void assertJudgedRightly(byte[] bytes) {
        Optional<RejectionReason> fault = WireRules.fault(bytes).map(RejectionReason::valueOf);
        boolean parsed;
        try {
            MetricsData.parseFrom(bytes);
            parsed = true;
        } catch (InvalidProtocolBufferException e) {
            parsed = false;
        }
        boolean wasParsed = parsed;
        Optional<RejectionReason> refusal = refusal(bytes);
        assertThat(refusal.isPresent())
                .as(() -> "refused: " + refusal + "; parsed: " + wasParsed + ", rules: " + fault + ", bytes: "
                        + hex(bytes))
                .isEqualTo(!wasParsed || fault.isPresent());
    }

    private static byte[] mutated(byte[] bytes, Random random) {
        byte[] mutated = bytes.clone();
        if (mutated.length == 0) {
            return mutated;
        }
        for (int i = random.nextInt(3); i >= 0; i--) {
            int at = random.nextInt(mutated.length);
            switch (random.nextInt(6)) {
                case 0 -> mutated[at] ^= (byte) (1 << random.nextInt(8));
                case 1 -> mutated[at] = (byte) random.nextInt(256);
                case 2 -> mutated[at]++;
                case 3 -> mutated = insertedAt(mutated, at, mutated, random);
                case 4 -> mutated = Arrays.copyOf(mutated, at + 1);
                default -> mutated[at] = (byte) 0xFF;
            }
        }
        return mutated;
    }

    private static byte[] insertedAt(byte[] bytes, int at, byte[] source, Random random) {
        int from = random.nextInt(source.length);
        int length = Math.min(source.length - from, 1 + random.nextInt(12));
        byte[] longer = new byte[bytes.length + length];
        System.arraycopy(bytes, 0, longer, 0, at);
        System.arraycopy(source, from, longer, at, length);
        System.arraycopy(bytes, at, longer, at + length, bytes.length - at);
        return longer;
    }

    private static Optional<RejectionReason> refusal(byte[] bytes) {
        return refusal(bytes, bytes.length);
    }

    private static Optional<RejectionReason> refusal(byte[] bytes, int length) {
        try {
            PushCheck.check(bytes, length);
            return Optional.empty();
        } catch (MalformedPushException e) {
            assertThat(e.getMessage()).hasSizeBetween(1, 200).matches("\\p{Print}+");
            assertThat(e.getStackTrace()).isEmpty();
            return Optional.of(e.reason());
        }
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
