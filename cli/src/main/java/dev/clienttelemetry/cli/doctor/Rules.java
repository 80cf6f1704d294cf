/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import java.util.List;

/** The rules that the doctor knows. */
public final class Rules {
    private static final List<Rule> ALL = List.of(
            new HarmfulVersion(),
            new SendErrors(),
            new ProducerBufferShort(),
            new RecordsNotBatched(),
            new NoCompression(),
            new FlushAfterEachRecord(),
            new SlowTransactions(),
            new ProducerIoBusy(),
            new ProducerForEachMessage(),
            new LagGrows(),
            new SlowPollLoop(),
            new Rebalances(),
            new HeartbeatsLate(),
            new IdleMembers(),
            new SlowCommits(),
            new TinyFetches(),
            new ConsumerThreads(),
            new ShareConsumer(),
            new StreamsThread(),
            new StreamsBusy(),
            new ThrottledByQuota(),
            new AuthenticationFails(),
            new ConnectionsComeAndGo(),
            new MetadataChurn(),
            new ClockOff(),
            new TelemetryRefused(),
            new DefaultClientId());

    private Rules() {}

    /** Returns all rules, in the order of reports. */
    public static List<Rule> all() {
        return ALL;
    }

    /**
     * Returns the rule with a name.
     *
     * @throws IllegalArgumentException if there is none; the message has the nearest name
     */
    public static Rule named(String name) {
        return ALL.stream()
                .filter(rule -> rule.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown rule '" + Quoted.text(name) + "'; expected "
                        + NearestName.expected(
                                name, ALL.stream().map(Rule::name).toList())));
    }
}
