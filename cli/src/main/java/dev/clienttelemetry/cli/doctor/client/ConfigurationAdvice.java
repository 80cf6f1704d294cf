/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.core.client.HarmfulVersions;
import dev.clienttelemetry.core.client.HarmfulVersions.Defect;
import dev.clienttelemetry.core.client.Software;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Gives advice about the version and the settings of each running client. */
final class ConfigurationAdvice implements Check {
    /** A producer should batch above this rate. */
    private static final int BUSY_RECORDS_PER_SECOND = 100;

    /** A producer batches if its requests have this many records on average. */
    private static final int BATCH_RECORDS = 2;

    /** A producer should compress above this rate. */
    private static final int BUSY_BYTES_PER_SECOND = 1_000_000;

    private static final Pattern DEFAULT_ID = Pattern.compile("|rdkafka|kgo|sarama|(producer|consumer-null)-\\d{1,9}");

    @Override
    public void examine(Examination examination) {
        Map<List<Object>, List<Defect>> defects = new HashMap<>();
        examination.guardEach(examination.snapshot().instances().values(), instance -> {
            if (instance.isActive()) {
                Software software = instance.software();
                String kind = instance.kind().toString();
                List<Defect> known =
                        defects.computeIfAbsent(List.of(software, kind), key -> HarmfulVersions.of(software, kind));
                version(examination, instance, known);
                settings(examination, instance);
            }
        });
    }

    private static void version(Examination examination, Instance instance, List<Defect> defects) {
        if (!defects.isEmpty()) {
            FindingBuilder finding = examination
                    .reportApplication(Rule.HARMFUL_VERSION, Severity.ADVICE, instance)
                    .remedy("Upgrade the client library to a version that has the fix.");
            String version =
                    instance.software().name() + " " + instance.software().version();
            defects.forEach(
                    defect -> finding.evidence(version + " " + defect.text() + " (" + defect.reference() + ")."));
        }
    }

    private static void settings(Examination examination, Instance instance) {
        if (instance.groupId().isEmpty()
                && DEFAULT_ID.matcher(instance.clientId()).matches()) {
            examination
                    .reportApplication(Rule.DEFAULT_CLIENT_ID, Severity.ADVICE, instance)
                    .evidence("The client id is '" + instance.clientId() + "'.")
                    .remedy("Set client.id to the name of the application. Quotas, logs and dashboards use it.");
        }
        double records = instance.series(Signal.RECORDS_SENT).rate();
        double requests = instance.series(Signal.PRODUCER_REQUESTS).rate();
        if (records > BUSY_RECORDS_PER_SECOND && records < BATCH_RECORDS * requests) {
            examination
                    .report(Rule.RECORDS_NOT_BATCHED, Severity.ADVICE, instance)
                    .evidence("The producer sends " + HumanFormat.number(records) + " records/s, with fewer than"
                            + " two records per request.")
                    .remedy("Raise linger.ms, and in Kafka Streams also commit.interval.ms. If your code"
                            + " waits, flushes or commits after each record, do so once per batch of records instead.");
        }
        double bytes = instance.series(Signal.PRODUCER_BYTES).rate();
        if (bytes > BUSY_BYTES_PER_SECOND && instance.latest(Signal.COMPRESSION_RATE) == 1) {
            examination
                    .report(Rule.NO_COMPRESSION, Severity.ADVICE, instance)
                    .evidence("The producer sends " + HumanFormat.number(bytes / 1e6) + " MB/s uncompressed.")
                    .remedy("First check that every consumer of the topic supports the codec, or it fails at the first"
                            + " compressed batch. Then set compression.type to lz4 or zstd, unless the data is already"
                            + " compressed.");
        }
        double delayMs = Load.max(instance.latest(Signal.FETCH_THROTTLE), instance.latest(Signal.SHARE_THROTTLE));
        if (delayMs > 0) {
            examination
                    .report(Rule.THROTTLED_BY_QUOTA, Severity.ADVICE, instance)
                    .evidence("Brokers delay each fetch by " + HumanFormat.number(delayMs) + " ms on average.")
                    .remedy("Raise consumer_byte_rate or request_percentage for this user or client id;"
                            + " kafka-configs.sh shows which is set." + Remedies.QUOTA_PLUGIN
                            + " Adding consumers does not help if they share the quota.");
        }
    }
}
