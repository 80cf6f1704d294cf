/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.fleet.Member;

/** Lists the likely reasons why a group member does not push. Kafka does not say which software a member uses. */
public enum NotPushingReason {
    NEVER_PUSHED("first push still due (about five minutes), not restarted since the plugin was installed, too old,"
            + " no matching subscription, or enable.metrics.push=false"),
    SILENT("the client has died, its subscription is gone, or a push was rejected");

    private final String text;

    NotPushingReason(String text) {
        this.text = text;
    }

    static NotPushingReason of(Member member) {
        return member.instanceId() == null ? NEVER_PUSHED : SILENT;
    }

    public String text() {
        return text;
    }
}
