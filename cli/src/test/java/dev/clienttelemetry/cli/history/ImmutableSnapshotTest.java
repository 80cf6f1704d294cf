/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.PushSample;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.recording.Recordings;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImmutableSnapshotTest {
    private static final long T = 1_800_000_000_000L;

    private final Set<String> mutableAccessors = new TreeSet<>();

    /** The observations come from a recording, because Jackson creates mutable collections. */
    @Test
    void aSnapshotExposesNoArrayAndNoMutableCollection(@TempDir Path directory) throws Exception {
        List<Observation> observations = List.of(
                Records.of(1, "billing").at(T, PushBytes.recorded("java-4.4.0-consumer-1")),
                new Samples()
                        .topic("t", "id", 9)
                        .replicas("t", 1, List.of(1, 2), List.of(1))
                        .group("g", "t", List.of("m"), 5)
                        .at(T));
        Path file = Recordings.write(directory.resolve("recording"), observations);
        FleetHistory fleet =
                new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW).keepingMetrics(record -> true));
        Recordings.read(Files.newInputStream(file)).forEach(fleet::add);
        Snapshot snapshot = fleet.snapshot(T);
        assertThat(snapshot.instances()).isNotEmpty();
        assertThat(snapshot.groups()).isNotEmpty();

        inspect("snapshot", snapshot);

        assertThat(mutableAccessors).isEmpty();
    }

    private void inspect(String accessor, Object value) throws ReflectiveOperationException {
        if (value instanceof Map<?, ?> map) {
            inspect(accessor, map.values());
        } else if (value instanceof Collection<?> collection) {
            for (Object element : collection) {
                inspect(accessor, element);
            }
            if (canBeCleared(collection)) {
                mutableAccessors.add(accessor);
            }
        } else if (value instanceof Record) {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                inspectResult(value, component.getAccessor());
            }
        } else if (value instanceof Instance || value instanceof PushSample) {
            for (Method method : value.getClass().getDeclaredMethods()) {
                if (Modifier.isPublic(method.getModifiers()) && method.getParameterCount() == 0) {
                    inspectResult(value, method);
                }
            }
        } else if (value != null && value.getClass().isArray()) {
            mutableAccessors.add(accessor);
        }
    }

    private void inspectResult(Object owner, Method method) throws ReflectiveOperationException {
        inspect(owner.getClass().getSimpleName() + "." + method.getName(), method.invoke(owner));
    }

    private static boolean canBeCleared(Collection<?> collection) {
        try {
            return collection.removeIf(element -> true);
        } catch (UnsupportedOperationException e) {
            return false;
        }
    }
}
