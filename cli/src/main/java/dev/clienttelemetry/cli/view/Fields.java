/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.core.client.Software;
import java.util.List;
import java.util.stream.Stream;

/** The fields of {@code --where} and {@code --sort}. */
public final class Fields {
    public static final List<Field<ApplicationRow>> APPLICATION = withCommon(List.of(
            Field.number("instances", ApplicationRow::instances),
            Field.number("members_not_pushing", ApplicationRow::membersNotPushing),
            Field.texts("kind", ApplicationRow::kinds),
            Field.texts("group_id", ApplicationRow::groupIds),
            Field.texts(
                    "client_software_name",
                    row -> row.software().stream().map(Software::name).toList()),
            Field.texts(
                    "client_software_version",
                    row -> row.software().stream().map(Software::version).toList())));

    public static final List<Field<InstanceRow>> INSTANCE = withCommon(List.of(
            Field.text("client_id", InstanceRow::clientId),
            Field.text("client_instance_id", InstanceRow::clientInstanceId),
            Field.text("client_source_address", InstanceRow::clientSourceAddress),
            Field.text("transactional_id", InstanceRow::transactionalId),
            Field.text("state", InstanceRow::state),
            Field.text("kind", InstanceRow::kind),
            Field.text("group_id", InstanceRow::groupId),
            Field.text("client_software_name", InstanceRow::clientSoftwareName),
            Field.text("client_software_version", InstanceRow::clientSoftwareVersion)));

    /** The fields of a traffic row. They include those of applications, except for the severity and the findings. */
    public static final List<Field<TrafficRow>> TRAFFIC = Stream.concat(
                    Stream.<Field<TrafficRow>>of(
                            Field.number("produced_bytes_per_second", TrafficRow::producedBytesPerSecond),
                            Field.number("consumed_bytes_per_second", TrafficRow::consumedBytesPerSecond),
                            Field.number("cross_zone_bytes_per_second", TrafficRow::crossZoneBytesPerSecond),
                            Field.number("unknown_zone_bytes_per_second", TrafficRow::unknownZoneBytesPerSecond),
                            Field.number("cross_zone_share", TrafficRow::crossZoneShare),
                            Field.number("cross_zone_gb_per_day", TrafficRow::crossZoneGbPerDay),
                            Field.number("cost_per_month", TrafficRow::costPerMonth),
                            Field.text("reason", TrafficRow::reason).oneOf(TrafficReason.values())),
                    APPLICATION.stream()
                            .filter(field -> !List.of("severity", "findings").contains(field.name()))
                            .map(field -> field.within(TrafficRow::described)))
            .toList();

    private Fields() {}

    private static <T extends ClientRow> List<Field<T>> withCommon(List<Field<T>> own) {
        List<Field<T>> common = List.of(
                Field.text("application", ClientRow::application),
                Field.text("principal", ClientRow::principal),
                Field.<T>text("severity", ClientRow::severity).oneOf(Severity.values()),
                Field.texts("findings", ClientRow::findings),
                Field.number("produced_per_second", row -> row.load().produced()),
                Field.number("consumed_per_second", row -> row.load().consumed()),
                Field.number("bytes_per_second", row -> row.load().bytes()),
                Field.number("errors_per_second", row -> row.load().errors()),
                Field.number("retries_per_second", row -> row.load().retries()),
                Field.number("latency_ms", row -> row.load().latencyMs()),
                Field.number("throttle_ms", row -> row.load().throttleMs()),
                Field.number("lag", row -> row.load().lag()),
                Field.number("lag_seconds", row -> row.load().lagSeconds()));
        return Stream.concat(common.stream(), own.stream()).toList();
    }
}
