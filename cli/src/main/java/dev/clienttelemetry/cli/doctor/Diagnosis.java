/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import java.util.List;
import java.util.Set;

/**
 * Holds the result of one examination. Immutable.
 *
 * @param findings worst first
 * @param notChecked what could not be checked and why, as sentences
 * @param suspectGroups the groups that need further samples of their offsets or members
 */
public record Diagnosis(List<Finding> findings, List<String> notChecked, Set<String> suspectGroups) {}
