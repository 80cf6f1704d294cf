/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** A link from a series or a table cell. Clients choose the values of labels, so links percent-encode them. */
record Link(String title, String url) {
    private static final String SHARED_STATE =
            "${principal:queryparam}&${push_interval:queryparam}&${datasource:queryparam}&${__url_time_range}";

    static final Link APPLICATION_OF_ROW = application("__data.fields");
    static final Link APPLICATION_OF_SERIES = application("__field.labels");
    static final Link FINDINGS_OF_SUBJECT = console("findings", "subject", "subject");
    static final Link APPLICATION_IN_CONSOLE = console("application", "name", "client_application");
    static final Link INSTANCES = dashboard(
            "Show the instances and partitions",
            "instances",
            "${cluster:queryparam}&${application:queryparam}&${group:queryparam}&${topic:queryparam}");

    private static Link application(String labels) {
        return dashboard(
                "Show this application",
                "application",
                "var-cluster=${%s.cluster_id:percentencode}&var-application=${%<s.client_application:percentencode}"
                        .formatted(labels));
    }

    private static Link dashboard(String title, String name, String parameters) {
        return new Link(title, "/d/" + Dashboard.uid(name) + "?" + parameters + "&" + SHARED_STATE);
    }

    /** Returns a link to a page of the console whose address is in the row's label {@code url}. */
    private static Link console(String page, String parameter, String label) {
        return new Link(
                "Open the console",
                "${__data.fields.url:raw}%s?%s=${__data.fields.%s:percentencode}".formatted(page, parameter, label));
    }

    void addTo(ObjectNode fieldOptions) {
        fieldOptions.withArrayProperty("links").addObject().put("title", title).put("url", url);
    }
}
