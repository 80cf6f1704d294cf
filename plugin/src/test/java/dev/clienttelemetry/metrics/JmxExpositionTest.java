/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.yammer.metrics.core.Gauge;
import dev.clienttelemetry.core.otlp.RejectionReason;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.stream.Collectors;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Uses Kafka's real metrics registry, which registers its MBeans in this process. */
class JmxExpositionTest {
    private static final String PREFIX = "kafka.server:type=ClientMetrics,name=";

    private final MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final JmxExposition exposition = new JmxExposition(metrics);

    @AfterEach
    void close() throws Exception {
        exposition.close();
        assertThat(shown()).isEmpty();
    }

    @Test
    void countersHaveTheNamesOfTheKip() throws Exception {
        metrics.exportTime().record(1_500_000);
        metrics.exportTime().record(7_000);
        metrics.rejections().increment(RejectionReason.TRUNCATED);

        assertThat(value("ClientMetricsPluginExportCount")).isEqualTo(2L);
        assertThat(value("ClientMetricsPluginExportTimeMs")).isEqualTo(1.507);
        assertThat(value("ClientMetricsPluginErrorCount")).isEqualTo(1L);
        assertThat(value("ClientMetricsPluginErrorCount,reason=truncated")).isEqualTo(1L);
        assertThat(value("ClientMetricsPluginErrorCount,reason=group")).isEqualTo(0L);
    }

    @Test
    void theDurationDistributionHasCumulativeBuckets() throws Exception {
        metrics.exportTime().record(5_000);
        metrics.exportTime().record(6_000);
        metrics.exportTime().record(200_000_000);

        assertThat(value("ClientMetricsPluginExportTimeMsBucket,le=0.005")).isEqualTo(1L);
        assertThat(value("ClientMetricsPluginExportTimeMsBucket,le=0.01")).isEqualTo(2L);
        assertThat(value("ClientMetricsPluginExportTimeMsBucket,le=100")).isEqualTo(2L);
        assertThat(value("ClientMetricsPluginExportTimeMsBucket,le=inf")).isEqualTo(3L);
    }

    @Test
    void aValueIsAbsentUntilTheHostProvidesIt() throws Exception {
        assertThat(shown()).doesNotContain("ClientMetricsInstanceCount", "ClientMetricsUnknownInstanceCount");

        metrics.provide(Instrument.INSTANCES, () -> 5);
        assertThat(value("ClientMetricsInstanceCount")).isEqualTo(5L);

        metrics.withdraw(Instrument.INSTANCES);
        assertThat(shown()).doesNotContain("ClientMetricsInstanceCount");
    }

    @Test
    void theValuesOfAnExporterCarryItsName() throws Exception {
        metrics.exporter("otlp").counter(Instrument.PUSHES_DELIVERED).add(2);
        metrics.exporter("topic").counter(Instrument.PUSHES_DELIVERED).add(3);
        metrics.exporter("topic").pushesDropped().increment(PushDropReason.TOO_OLD);
        metrics.exporter("topic").provide(Instrument.BACKEND_REACHABLE, () -> 0);

        assertThat(value("ClientMetricsPushDeliveredCount,exporter=otlp")).isEqualTo(2L);
        assertThat(value("ClientMetricsPushDeliveredCount,exporter=topic")).isEqualTo(3L);
        assertThat(value("ClientMetricsPushDroppedCount,exporter=topic,reason=too_old"))
                .isEqualTo(1L);
        assertThat(value("ClientMetricsBackendReachable,exporter=topic")).isEqualTo(0L);
    }

    @Test
    void timestampsAreWholeMilliseconds() throws Exception {
        metrics.provide(Instrument.SUBSCRIPTIONS_LAST_ERROR, () -> 1_796_027_729_738_000_000L);

        assertThat(value("ClientMetricsSubscriptionLastErrorTimeMs")).isEqualTo(1_796_027_729_738.0);
    }

    @Test
    void aGaugeCanBeReadWhileItIsBeingRemoved() {
        metrics.provide(Instrument.INSTANCES, () -> 5);
        Gauge<?> gauge = (Gauge<?>) KafkaYammerMetrics.defaultRegistry().allMetrics().entrySet().stream()
                .filter(metric -> metric.getKey().getName().equals("ClientMetricsInstanceCount"))
                .findFirst()
                .orElseThrow()
                .getValue();

        metrics.withdraw(Instrument.INSTANCES);

        assertThat(gauge.value()).isEqualTo(5L);
    }

    @Test
    void durationsAreInMillisecondsAndUnknownValuesAreNull() throws Exception {
        long[] age = {2_500_000};
        metrics.exporter("otlp").provide(Instrument.OLDEST_PUSH_AGE, () -> age[0]);
        assertThat(value("ClientMetricsOldestPushAgeMs,exporter=otlp")).isEqualTo(2.5);

        age[0] = Instrument.NOT_KNOWN;
        assertThat(value("ClientMetricsOldestPushAgeMs,exporter=otlp")).isNull();
    }

    @Test
    void anErrorTypeIsShownWhenItFirstOccurs() throws Exception {
        metrics.exporter("otlp").requestErrors().of("java.net.ConnectException").record(1_000_000);

        assertThat(value("ClientMetricsRequestErrorCount,exporter=otlp,reason=java.net.ConnectException"))
                .isEqualTo(1L);
        assertThat(value("ClientMetricsRequestTimeMs,exporter=otlp,reason=java.net.ConnectException"))
                .isEqualTo(1.0);
    }

    @Test
    void aNameThatIsAlreadyRegisteredIsNotReplaced() throws Exception {
        exposition.close();
        var name = KafkaYammerMetrics.getMetricName("kafka.server", "ClientMetrics", "ClientMetricsPushCount");
        KafkaYammerMetrics.defaultRegistry().newGauge(name, new Gauge<String>() {
            @Override
            public String value() {
                return "another's";
            }
        });
        try {
            JmxExposition second = new JmxExposition(metrics);
            assertThat(value("ClientMetricsPushCount")).isEqualTo("another's");
            second.close();
            assertThat(value("ClientMetricsPushCount")).isEqualTo("another's");
        } finally {
            KafkaYammerMetrics.defaultRegistry().removeMetric(name);
        }
    }

    private Object value(String name) throws Exception {
        return jmx.getAttribute(new ObjectName(PREFIX + name), "Value");
    }

    private Set<String> shown() throws Exception {
        return jmx.queryNames(new ObjectName("kafka.server:type=ClientMetrics,*"), null).stream()
                .map(name -> name.getKeyProperty("name"))
                .collect(Collectors.toSet());
    }
}
