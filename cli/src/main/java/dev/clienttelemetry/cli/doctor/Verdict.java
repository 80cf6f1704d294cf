/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

/**
 * What a rule says of one client instance.
 *
 * @param outcome the outcome
 * @param evidence the numbers behind a finding, else empty
 */
record Verdict(Outcome outcome, String evidence) {
    /** Nothing was found. */
    static final Verdict NOTHING = new Verdict(Outcome.NOTHING, "");
    /** The client does not push what the rule needs, or has not pushed often enough. */
    static final Verdict NO_EVIDENCE = new Verdict(Outcome.NO_EVIDENCE, "");

    /** The outcomes of a rule. */
    enum Outcome {
        FOUND,
        NOTHING,
        NO_EVIDENCE
    }

    static Verdict found(String evidence) {
        return new Verdict(Outcome.FOUND, evidence);
    }

    /** Returns no evidence if one of the numbers is NaN, else nothing. */
    static Verdict nothingIfKnown(double... numbers) {
        for (double number : numbers) {
            if (Double.isNaN(number)) {
                return NO_EVIDENCE;
            }
        }
        return NOTHING;
    }

    /** Returns this verdict if it is a finding or the only one with evidence, else the other. */
    Verdict or(Verdict other) {
        return outcome == Outcome.FOUND || other.outcome == Outcome.NO_EVIDENCE ? this : other;
    }
}
