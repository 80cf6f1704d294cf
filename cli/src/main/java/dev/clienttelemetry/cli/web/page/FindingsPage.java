/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.util.function.Predicate;

/**
 * Shows the open findings and those resolved in the last day, for one subject or for all subjects. Alerts link to this
 * page.
 */
public final class FindingsPage {
    private FindingsPage() {}

    public static Location locate(String subject) {
        return Location.of("findings").with("subject", subject);
    }

    public static Page of(Evaluation evaluation, Location location) {
        String subject = location.get("subject");
        Predicate<Finding> selected = finding -> subject.isEmpty() || subject.equals(finding.subject());
        FindingList list = new FindingList(evaluation, location);
        return new Page("Findings", subject.isEmpty() ? "Open, and resolved in the last 24 hours" : subject)
                .add(list.render(evaluation.diagnosis().findings().stream()
                        .filter(selected)
                        .toList()))
                .add(list.renderResolved(selected));
    }
}
