/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.lang.ArchRule;

/** Defines the calls that the code of neither the plugin nor the gateway may make. */
public final class ForbiddenCalls {
    /** Forbids the JDK's basic and URL decoders for Base64. */
    public static final ArchRule JDK_BASE64_DECODERS = noClasses()
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "a JDK decoder is obtained",
                    access -> access.getTarget().getFullName().matches("java.util.Base64.get(Url)?Decoder\\(\\)")))
            .because("malformed input can make it write past its array (CVE-2026-114938); use Okio's decoder");

    private ForbiddenCalls() {}
}
