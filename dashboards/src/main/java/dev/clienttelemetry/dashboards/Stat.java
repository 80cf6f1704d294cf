/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/** Shows one value at the end of the time range. */
final class Stat implements Panel {
    private final List<Query> queries = new ArrayList<>();
    private final ObjectNode json = Json.object("""
            {
              "type": "stat",
              "options": {"colorMode": "value", "graphMode": "none", "textMode": "value", "text": {"valueSize": 20},
                          "reduceOptions": {"calcs": ["lastNotNull"]}},
              "fieldConfig": {"defaults": {}, "overrides": []}
            }
            """);
    private final ObjectNode defaults = json.withObject("/fieldConfig/defaults");

    private Stat() {}

    static Stat stat(String title, Format format) {
        Stat stat = new Stat();
        stat.json.put("title", title);
        stat.defaults.put("noValue", NO_VALUE).setAll(format.fieldOptions());
        return stat;
    }

    Stat about(String description) {
        json.put("description", description);
        return this;
    }

    Stat value(String expression) {
        queries.add(new Query(json.path("title").asText(), expression));
        return this;
    }

    Stat ifEmpty(String text) {
        defaults.put("noValue", text);
        return this;
    }

    Stat link(Link link) {
        link.addTo(defaults);
        return this;
    }

    @Override
    public List<Query> queries() {
        return List.copyOf(queries);
    }

    @Override
    public ObjectNode json() {
        return json.deepCopy();
    }
}
