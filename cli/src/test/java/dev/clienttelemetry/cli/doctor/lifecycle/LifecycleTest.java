/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.Report;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.core.label.ApplicationId;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LifecycleTest {
    private final Lifecycle lifecycle = new Lifecycle(List.of(), List.of());
    private Visibility visibility = Visibility.OBSERVED;

    private static FindingBuilder impact(Rule rule, Severity severity) {
        return new FindingBuilder(rule, severity, "group billing").impact();
    }

    private static FindingBuilder stuck() {
        return impact(Rule.PARTITION_STUCK, Severity.CRITICAL);
    }

    private List<String> at(long second, FindingBuilder... reports) {
        return lifecycle
                .update(
                        Stream.of(reports).map(FindingBuilder::build).toList(),
                        1000 * second,
                        finding -> visibility,
                        group -> "")
                .stream()
                .map(change -> change.kind() + " " + change.finding().severity() + " "
                        + change.finding().rule())
                .toList();
    }

    @Test
    void aFindingResolvesAfter90SecondsOfObservedRecovery() {
        assertThat(at(10, stuck())).containsExactly("FIRING critical partition-stuck");
        assertThat(at(20)).isEmpty();
        assertThat(at(109)).isEmpty();
        assertThat(at(110)).containsExactly("RESOLVED critical partition-stuck");
        assertThat(lifecycle.findings()).isEmpty();
        assertThat(lifecycle.resolved())
                .extracting(Finding::start, Finding::end)
                .containsExactly(tuple(Instant.ofEpochSecond(10), Instant.ofEpochSecond(110)));
    }

    @Test
    void theTextDuringRecoveryFitsAPluralSubject() {
        at(10, new FindingBuilder(Rule.THROTTLED_BY_QUOTA, Severity.WARNING, "all producers"));
        at(20);

        assertThat(lifecycle.findings())
                .extracting(Finding::evidence)
                .containsExactly("The problem is no longer observed, so all producers should be recovering.");
    }

    @Test
    void timeWithoutEvidenceRestartsTheRecovery() {
        at(10, stuck());
        at(20);
        visibility = Visibility.UNKNOWN;
        assertThat(at(1_000_000)).isEmpty();
        visibility = Visibility.OBSERVED;

        assertThat(at(1_000_010)).isEmpty();
        assertThat(at(1_000_100)).hasSize(1);
    }

    @Test
    void aDeletedSubjectResolvesAtOnce() {
        at(10, stuck());
        visibility = Visibility.GONE;

        assertThat(at(11)).containsExactly("RESOLVED critical partition-stuck");
    }

    @Test
    void aNewCauseKeepsTheFindingAndItsTimes() {
        at(10, stuck().since(5000));

        assertThat(at(20, stuck())).isEmpty();
        assertThat(at(30, impact(Rule.CONSUMER_HUNG, Severity.CRITICAL).since(25_000)))
                .containsExactly("CHANGED critical consumer-hung");
        assertThat(lifecycle.findings())
                .extracting(Finding::since, Finding::start)
                .containsExactly(tuple(Instant.ofEpochSecond(5), Instant.ofEpochSecond(10)));
    }

    @Test
    void theRuleOfAPageDoesNotKeepAlternating() {
        at(10, stuck());

        assertThat(at(20, impact(Rule.NO_COMMITS, Severity.CRITICAL))).containsExactly("CHANGED critical no-commits");
        assertThat(at(30, stuck())).containsExactly("CHANGED critical partition-stuck");
        assertThat(at(40, impact(Rule.NO_COMMITS, Severity.CRITICAL).evidence("Current.")))
                .isEmpty();
        assertThat(lifecycle.findings())
                .extracting(Finding::rule, Finding::evidence)
                .containsExactly(tuple("partition-stuck", "Current."));
        assertThat(at(50, impact(Rule.CONSUMER_HUNG, Severity.CRITICAL)))
                .containsExactly("CHANGED critical consumer-hung");
    }

    @Test
    void aPageRepeatsAChangeOfItsRuleIfTheNewRuleLasts() {
        FindingBuilder slow = impact(Rule.LAG_GROWS, Severity.CRITICAL);
        at(10, slow);
        at(20, stuck());
        at(30, slow);
        at(40, stuck());
        at(50, slow);

        assertThat(at(60, stuck())).isEmpty();
        assertThat(at(659, stuck())).isEmpty();
        assertThat(at(660, stuck())).containsExactly("CHANGED critical partition-stuck");
    }

    @Test
    void theNextPageMayChangeItsRuleAgain() {
        for (long start : new long[] {0, 1000}) {
            at(start + 10, stuck());

            assertThat(at(start + 20, impact(Rule.LAG_GROWS, Severity.CRITICAL)))
                    .containsExactly("CHANGED critical lag-grows");

            at(start + 30, impact(Rule.LAG_GROWS, Severity.WARNING));
            at(start + 200, impact(Rule.LAG_GROWS, Severity.WARNING));
        }
    }

    @Test
    void aFindingEscalatesAtOnceIsDowngradedSlowlyAndIsRememberedAtItsWorst() {
        FindingBuilder warning = impact(Rule.LAG_GROWS, Severity.WARNING);
        at(10, warning);

        assertThat(at(20, stuck())).containsExactly("CHANGED critical partition-stuck");
        assertThat(at(30, warning)).isEmpty();
        assertThat(at(120, warning)).containsExactly("CHANGED warning lag-grows");
        at(130, impact(Rule.LAG_GROWS, Severity.ADVICE));
        assertThat(lifecycle.findings()).extracting(Finding::severity).containsExactly(Severity.WARNING);
        assertThat(at(220, impact(Rule.LAG_GROWS, Severity.ADVICE)))
                .containsExactly("RESOLVED critical partition-stuck");
        assertThat(lifecycle.findings()).extracting(Finding::severity).containsExactly(Severity.ADVICE);
    }

    @Test
    void aPendingFindingIsAWarningFirst() {
        assertThat(at(10, stuck().pendingFor(60_000))).containsExactly("FIRING warning partition-stuck");
        assertThat(at(69, stuck().pendingFor(60_000))).isEmpty();
        assertThat(at(70, stuck().pendingFor(60_000))).containsExactly("CHANGED critical partition-stuck");
    }

    @Test
    void anEventEndsAnHourAfterItHappenedLast() {
        at(10, impact(Rule.OFFSETS_RESET, Severity.WARNING).event(5000));
        at(110, impact(Rule.OFFSETS_RESET, Severity.WARNING).event(100_000));

        assertThat(at(200)).isEmpty();
        assertThat(at(3699)).isEmpty();
        assertThat(at(3700)).hasSize(1);
    }

    @Test
    void aSubjectThatOnlyPushesShowExpiresAfterADayAndIsListedForAnother() {
        visibility = Visibility.UNKNOWN;
        at(10, stuck().pushedBy(new ApplicationId("billing", "User:a")));

        assertThat(at(86_409)).isEmpty();
        assertThat(at(86_410)).hasSize(1);
        at(172_810);
        assertThat(lifecycle.resolved()).hasSize(1);
        at(172_811);
        assertThat(lifecycle.resolved()).isEmpty();
    }

    @Test
    void aPrincipalThatForgesSubjectsEvictsOnlyItsOwnFindings() {
        visibility = Visibility.UNKNOWN;
        at(
                10,
                IntStream.rangeClosed(0, 2500)
                        .mapToObj(i -> new FindingBuilder(Rule.SEND_ERRORS, Severity.WARNING, "client " + i)
                                .pushedBy(new ApplicationId("a", i < 2500 ? "User:flood" : "User:other")))
                        .toArray(FindingBuilder[]::new));
        at(20);

        assertThat(lifecycle.findings()).hasSize(1001).anyMatch(each -> each.subject()
                .equals("client 2500"));
        assertThat(lifecycle.resolved()).hasSize(1000);
    }

    @Test
    void theLogShowsTheRemedyWhenAFindingFiresAndItsStartTimeWhenItResolves() {
        List<Report> reports =
                List.of(stuck().evidence("It rests.").remedy("Restart it.").build());
        String firing = lifecycle
                .update(reports, 10_000, finding -> visibility, group -> "")
                .get(0)
                .text();
        String resolved = lifecycle
                .update(List.of(), 20_000, finding -> Visibility.GONE, group -> "")
                .get(0)
                .text();

        assertThat(firing).contains("FIRING critical partition-stuck", "group billing", "It rests.", "Restart it.");
        assertThat(resolved).contains("RESOLVED", "1970-01-01T00:00:10Z").doesNotContain("Restart it.");
    }

    @Test
    void theHistoryOutlivesTheProcess() {
        at(10, stuck());
        visibility = Visibility.GONE;
        at(20);

        assertThat(new Lifecycle(lifecycle.saveOpen(), lifecycle.saveResolved()).resolved())
                .hasSize(1);
    }

    @Test
    void aLessSevereFindingReplacesASilencedOneAtOnce() {
        at(10, stuck());
        visibility = Visibility.GONE;

        assertThat(at(20, impact(Rule.LAG_GROWS, Severity.WARNING))).containsExactly("CHANGED warning lag-grows");
    }

    @Test
    void aWarningOutlivesTheExpiryOfACriticalFinding() {
        ApplicationId id = new ApplicationId("billing", "User:a");
        visibility = Visibility.UNKNOWN;
        at(10, stuck().pushedBy(id));

        assertThat(at(86_410, impact(Rule.LAG_GROWS, Severity.WARNING).pushedBy(id)))
                .containsExactly("CHANGED warning lag-grows");
    }
}
