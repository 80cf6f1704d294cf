/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.junit.jupiter.api.Test;

class ConnectionClientInstanceIdTest {
    private static final short V1 = 1;
    private static final short V2 = 2;
    private static final Uuid ID = Uuid.randomUuid();
    private static final Uuid OTHER = Uuid.randomUuid();
    private final ConnectionClientInstanceId connection = new ConnectionClientInstanceId(false);

    @Test
    void ifTheFirstRequestHasAnIdLaterRequestsMustHaveTheSame() throws Exception {
        assertThat(connection.check(V2, ID)).isEqualTo(ID);
        assertThat(connection.check(V2, ID)).isEqualTo(ID);
        assertInvalid(connection, OTHER);
        assertInvalid(connection, null);
    }

    @Test
    void ifSoConfiguredLaterRequestsMayOmitTheId() throws Exception {
        ConnectionClientInstanceId omitting = new ConnectionClientInstanceId(true);

        assertThat(omitting.check(V2, ID)).isEqualTo(ID);
        assertThat(omitting.check(V2, null)).isEqualTo(ID);
        assertInvalid(omitting, OTHER);
    }

    @Test
    void ifTheFirstRequestHasNoIdLaterRequestsMustHaveNone() throws Exception {
        for (boolean mayBeOmitted : new boolean[] {false, true}) {
            ConnectionClientInstanceId without = new ConnectionClientInstanceId(mayBeOmitted);

            assertThat(without.check(V2, null)).isEqualTo(Uuid.ZERO_UUID);
            assertInvalid(without, ID);
            assertThat(without.check(V2, null)).isEqualTo(Uuid.ZERO_UUID);
        }
    }

    @Test
    void headersWithoutTaggedFieldsAreIgnored() throws Exception {
        assertThat(connection.check(V1, null)).isEqualTo(Uuid.ZERO_UUID);
        assertThat(connection.check(V2, ID)).isEqualTo(ID);
        assertThat(connection.check(V1, null)).isEqualTo(Uuid.ZERO_UUID);
        assertThat(connection.check(V2, ID)).isEqualTo(ID);
    }

    @Test
    void theIdIsReadFromItsTag() throws Exception {
        assertThat(ClientInstanceIdHeader.read(new RequestHeaderData())).isNull();
        assertThat(ClientInstanceIdHeader.read(header(field(0, ID)))).isEqualTo(ID);
        assertThat(ClientInstanceIdHeader.read(header(field(1, ID)))).isNull();
        assertThat(ClientInstanceIdHeader.read(header(field(0, ID), field(7, OTHER))))
                .isEqualTo(ID);
    }

    @Test
    void reservedIdsAreInvalid() {
        for (Uuid reserved : Uuid.RESERVED) {
            assertThatThrownBy(() -> ClientInstanceIdHeader.read(header(field(0, reserved))))
                    .isInstanceOf(InvalidHeaderException.class)
                    .hasMessageContaining("reserved");
        }
    }

    @Test
    void aFieldThatIsNotAUuidIsInvalid() {
        assertThatThrownBy(() -> ClientInstanceIdHeader.read(header(new RawTaggedField(0, new byte[15]))))
                .isInstanceOf(InvalidHeaderException.class);
        assertThatThrownBy(() -> ClientInstanceIdHeader.read(header(new RawTaggedField(0, new byte[0]))))
                .isInstanceOf(InvalidHeaderException.class);
        assertThatThrownBy(() -> ClientInstanceIdHeader.read(header(field(0, ID), field(0, ID))))
                .isInstanceOf(InvalidHeaderException.class);
    }

    @Test
    void removingTheIdLeavesOtherFields() throws Exception {
        RequestHeaderData header = header(field(0, ID), field(3, OTHER));

        ClientInstanceIdHeader.remove(header);

        assertThat(ClientInstanceIdHeader.read(header)).isNull();
        assertThat(header.unknownTaggedFields()).extracting(RawTaggedField::tag).containsExactly(3);
    }

    private static void assertInvalid(ConnectionClientInstanceId connection, Uuid headerId) {
        assertThatThrownBy(() -> connection.check(V2, headerId)).isInstanceOf(InvalidHeaderException.class);
    }

    private static RequestHeaderData header(RawTaggedField... fields) {
        RequestHeaderData header = new RequestHeaderData();
        header.unknownTaggedFields().addAll(new ArrayList<>(List.of(fields)));
        return header;
    }

    private static RawTaggedField field(int tag, Uuid id) {
        ByteBuffer bytes = ByteBuffer.allocate(16);
        bytes.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        return new RawTaggedField(tag, bytes.array());
    }
}
