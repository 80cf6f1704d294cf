/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Source;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Forwards every call to a source, and also passes each polled sample to a listener. */
record TappedSource(Source source, Consumer<ClusterSample> listener) implements Source {
    @Override
    public List<Observation> poll(Duration timeout) throws InterruptedException {
        List<Observation> observations = source.poll(timeout);
        for (Observation observation : observations) {
            if (observation instanceof ClusterSample sample) {
                listener.accept(sample);
            }
        }
        return observations;
    }

    @Override
    public void focus(Set<String> groupIds) {
        source.focus(groupIds);
    }

    @Override
    public void sampleRarely(Set<String> groupIds) {
        source.sampleRarely(groupIds);
    }

    @Override
    public void describeProducers(boolean enabled) {
        source.describeProducers(enabled);
    }

    @Override
    public void sampleInternalTopics() {
        source.sampleInternalTopics();
    }

    @Override
    public void sampleDuringReplay() {
        source.sampleDuringReplay();
    }

    @Override
    public void close() {
        source.close();
    }
}
