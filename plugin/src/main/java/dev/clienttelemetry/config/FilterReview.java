/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.name.MetricPrefixes;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.config.AbstractConfig;

/** Warns about filters that are valid, but are unlikely to select what the operator means. */
final class FilterReview {
    private final AbstractConfig config;
    private final BiConsumer<String, String> warnings;

    /**
     * Creates a review of the plugin's settings.
     *
     * @param warnings receives a setting's key and the problem with its value
     */
    FilterReview(AbstractConfig config, BiConsumer<String, String> warnings) {
        this.config = config;
        this.warnings = warnings;
    }

    void run() {
        IncludedMetrics included = new IncludedMetrics(config.getList(Keys.METRICS_INCLUDE));
        MetricPrefixReview prefixes = new MetricPrefixReview(included);
        reviewEntries(Keys.METRICS_INCLUDE, prefixes::ofPrefix);
        reviewEntries(Keys.METRICS_EXCLUDE, prefixes::ofPrefix);
        reviewEntries(Keys.APPLICATIONS_METRICS, prefixes::ofPrefixOrDefault);
        reviewEntries(Keys.APPLICATIONS_HISTOGRAMS, prefixes::ofPrefix);
        reviewEntries(Keys.ATTRIBUTES_EXCLUDE, AttributeReview::ofExcludedAttribute);
        reviewEntries(Keys.APPLICATIONS_ATTRIBUTES, AttributeReview::ofApplicationAttribute);
        ApplicationRules rules = ApplicationRules.parse(config.getString(Keys.APPLICATION_RULES));
        rules.mistakenGlobs().forEach(glob -> warnings.accept(Keys.APPLICATION_RULES, glob.message()));
        if (included.areAllCoveredBy(MetricPrefixes.parse(config.getList(Keys.METRICS_EXCLUDE)))) {
            warnings.accept(
                    Keys.METRICS_EXCLUDE,
                    "no client metric is exported, because the list covers every prefix in " + Keys.METRICS_INCLUDE
                            + ". Exclude longer prefixes.");
        }
    }

    private void reviewEntries(String key, Function<String, Optional<String>> review) {
        for (String entry : new LinkedHashSet<>(config.getList(key))) {
            review.apply(entry).ifPresent(problem -> warnings.accept(key, "'" + Quoted.text(entry) + "' " + problem));
        }
    }
}
