/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.clienttelemetry.cli.doctor.SavedFleet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class StateFormatTest {
    @Test
    void everyPropertySpellsOutItsJsonName() {
        assertThat(Stream.of(SavedConsumer.class, SavedFinding.class)
                        .flatMap(type -> Stream.of(type.getNestMembers()))
                        .filter(Class::isRecord)
                        .flatMap(type -> Stream.of(type.getRecordComponents())))
                .isNotEmpty()
                .allMatch(component -> component.getAccessor().isAnnotationPresent(JsonProperty.class));
    }

    @Test
    void theLimitIsNeverExceededAndNoFindingIsSavedWithoutItsConsumer() throws IOException {
        SavedState all = StateFormat.read(SavedFleet.file("state"), Assertions::fail);

        for (int limit = 200; limit < 32_000; limit += 397) {
            List<Integer> omitted = new ArrayList<>();
            byte[] bytes = StateFormat.write(all, limit, omitted::add);

            SavedState kept = StateFormat.read(bytes, Assertions::fail);
            assertThat(new GZIPInputStream(new ByteArrayInputStream(bytes)).readAllBytes())
                    .hasSizeLessThanOrEqualTo(limit);
            assertThat(omitted).containsExactly(entries(all) - entries(kept));
            assertThat(kept.open().stream().map(open -> open.finding().id()))
                    .allMatch(id ->
                            kept.consumers().containsKey(id) == all.consumers().containsKey(id));
        }
    }

    private static int entries(SavedState state) {
        return state.consumers().size() + state.open().size() + state.resolved().size();
    }

    @Test
    void entriesThatClientsCanForgeAreOmittedBeforeAnyGroup() throws IOException {
        SavedState all = StateFormat.read(SavedFleet.file("state"), Assertions::fail);
        for (int i = 0; i < 1000; i++) {
            SavedConsumer.Application invented = new SavedConsumer.Application("a" + i, "User:mallory");
            all.consumers().put("consumers of a" + i, new SavedConsumer(Map.of(), false, invented, 0));
        }

        SavedState kept = StateFormat.read(StateFormat.write(all, 60_000, omitted -> {}), Assertions::fail);

        assertThat(kept.open()).isEqualTo(all.open());
        assertThat(kept.consumers()).hasSizeLessThan(1000).containsKeys("group nightly", "group green");
    }
}
