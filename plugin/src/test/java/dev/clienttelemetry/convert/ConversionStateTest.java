/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ConverterFixture.attribute;
import static dev.clienttelemetry.convert.ConverterFixture.counter;
import static dev.clienttelemetry.convert.ConverterFixture.delta;
import static dev.clienttelemetry.convert.ConverterFixture.push;
import static dev.clienttelemetry.convert.ConverterFixture.resource;
import static dev.clienttelemetry.convert.ConverterFixture.totals;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.instance.ClientInstance;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests which pushes share cumulative state, and when that state is dropped. Times are in milliseconds. */
final class ConversionStateTest {
    private final ConverterFixture fixture = new ConverterFixture();

    private List<String> pushed(NumberDataPoint... points) {
        return totals(fixture.convert(push(counter("sent.total", points))));
    }

    @Test
    void aConsumerThatRejoinsUnderANewMemberIdRestarts() {
        NumberDataPoint first = delta(1000, 2000, 5L);
        NumberDataPoint second = delta(2000, 3000, 7L);
        fixture.convert(push(resource(attribute("group_member_id", "a")), counter("n", first)));
        assertThat(totals(fixture.convert(push(resource(attribute("group_member_id", "b")), counter("n", second)))))
                .containsExactly("0", "7");
        assertThat(fixture.metrics.sequenceRestarts().total()).isZero();
    }

    @Test
    void changedLabelsOfAnInstanceStartNewSeries() {
        fixture.labels = java.util.EnumSet.of(Label.CLIENT_SOURCE_PORT);
        pushed(delta(1000, 2000, 5L));
        Client reconnected = new Client("orders", "apache-kafka-java", "4.4.0", "192.0.2.7", "41235", "", "", "");
        MetricsData push = push(counter("sent.total", delta(2000, 3000, 7L)));
        assertThat(totals(fixture.convert(fixture.instance, reconnected, push.toByteArray())))
                .containsExactly("0", "7");
    }

    @Test
    void restoredLabelsContinueTheEarlierSeries() {
        fixture.labels = java.util.EnumSet.of(Label.CLIENT_SOURCE_PORT);
        pushed(delta(1000, 2000, 5L));
        Client other = new Client("orders", "apache-kafka-java", "4.4.0", "192.0.2.7", "41235", "", "", "");
        fixture.convert(
                fixture.instance,
                other,
                push(counter("sent.total", delta(2000, 3000, 7L))).toByteArray());
        assertThat(pushed(delta(2000, 4000, 1L))).containsExactly("6");
        assertThat(fixture.series()).isEqualTo(2);
    }

    @Test
    void alternatingInstancesKeepTheirOwnState() {
        ClientInstance other = fixture.instances.pushed(3, 4, fixture.client, 0, false);
        pushed(delta(1000, 2000, 5L));
        fixture.convert(
                other,
                fixture.client,
                push(counter("sent.total", delta(1000, 2000, 70L))).toByteArray());
        assertThat(pushed(delta(2000, 3000, 1L))).containsExactly("6");
        assertThat(totals(fixture.convert(
                        other,
                        fixture.client,
                        push(counter("sent.total", delta(2000, 3000, 1L))).toByteArray())))
                .containsExactly("71");
    }

    @Test
    void aTerminatingPushIsConvertedWithTheStateOfEarlierPushes() {
        pushed(delta(1000, 2000, 5L));
        ClientInstance last = fixture.instances.pushed(1, 2, fixture.client, 0, true);
        assertThat(last).isSameAs(fixture.instance);
        assertThat(pushed(delta(2000, 3000, 7L))).containsExactly("12");
    }

    @Test
    void queuedPushesAndTheTerminatingPushFormOneSequence() {
        fixture.instances.pushed(1, 2, fixture.client, 0, true);
        assertThat(fixture.instance.ended()).isTrue();
        assertThat(pushed(delta(1000, 2000, 5L))).containsExactly("0", "5");
        assertThat(pushed(delta(2000, 3000, 7L))).containsExactly("12");
        assertThat(pushed(delta(3000, 4000, 1L))).containsExactly("13");
        fixture.converter().forget(fixture.instance);
        assertThat(PushConverter.series(fixture.instance)).isZero();
    }

    @Test
    void anInstanceThatExpiredKeepsNoState() {
        pushed(delta(1000, 2000, 5L));
        assertThat(fixture.series()).isEqualTo(1);
        fixture.converter().forget(fixture.instance);
        fixture.converter().forget(fixture.instance);
        assertThat(PushConverter.series(fixture.instance)).isZero();
    }

    @Test
    void anInstanceThatExpiredWhileItsPushWaitedKeepsNoState() {
        fixture.pass(16, TimeUnit.MINUTES);
        fixture.instances.expire(ended -> {});
        assertThat(fixture.instance.ended()).isTrue();
        assertThat(pushed(delta(900_000, 901_000, 5L))).containsExactly("0", "5");
        assertThat(PushConverter.series(fixture.instance)).isZero();
    }

    @Test
    void expiredStateStartsANewSequenceWithoutDoubleCounting() {
        pushed(delta(1000, 2000, 5L));
        fixture.converter().forget(fixture.instance);
        assertThat(pushed(delta(2000, 3000, 7L))).containsExactly("0", "7");
    }

    @Test
    void aPluginRestartedWhileTheClientContinuesStartsANewSequence() {
        pushed(delta(1000, 2000, 5L));
        fixture.restart();
        assertThat(pushed(delta(2000, 3000, 7L))).containsExactly("0", "7");
        assertThat(fixture.metrics.sequenceRestarts().total()).isZero();
    }

    @Test
    void twoInstancesShareNoState() {
        ClientInstance other = fixture.instances.pushed(3, 4, fixture.client, 0, false);
        pushed(delta(1000, 2000, 5L));
        MetricsData push = push(counter("sent.total", delta(2000, 3000, 7L)));
        assertThat(totals(fixture.convert(other, fixture.client, push.toByteArray())))
                .containsExactly("0", "7");
    }
}
