/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.broker.JavaProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class HeapSizeTest {
    private static final int ABOVE_HALF_A_MEBIBYTE = 530_000;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void arraysFitIntoTheHeapThatIsChargedForThem(int regionMebibytes) throws Exception {
        String output = JavaProcess.run(
                directory,
                JavaProcess.classPathWithout(),
                FillHeap.class,
                "-XX:-UseSerialGC",
                "-XX:+UseG1GC",
                "-XX:G1HeapRegionSize=" + regionMebibytes + "m",
                "-Xms" + FillHeap.REGIONS * regionMebibytes + "m",
                "-Xmx" + FillHeap.REGIONS * regionMebibytes + "m");

        assertThat(output).isEqualToIgnoringWhitespace("filled");
    }

    @Test
    void smallArraysAreChargedTheirLength() {
        assertThat(HeapSize.ofArray(0)).isZero();
        assertThat(HeapSize.ofArray(10_000)).isEqualTo(10_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseSerialGC", "--limit-modules=java.base"})
    void largeArraysAreChargedTheirLengthIfTheJvmReportsNoRegions(String option) throws Exception {
        String output = JavaProcess.run(directory, JavaProcess.classPathWithout(), PrintCharge.class, option);

        assertThat(output).isEqualToIgnoringWhitespace(String.valueOf(ABOVE_HALF_A_MEBIBYTE));
    }

    /** Allocates arrays of one length until they are charged 80 % of the heap, for each of the most wasteful lengths. */
    static final class FillHeap {
        static final int REGIONS = 64;

        public static void main(String[] args) {
            long heap = Runtime.getRuntime().maxMemory();
            int region = (int) (heap / REGIONS);
            // The header makes each of these arrays slightly larger than its fraction of a region.
            for (int length : new int[] {region / 4, region / 3, region / 2, region, 2 * region}) {
                List<byte[]> arrays = new ArrayList<>();
                while (arrays.size() * HeapSize.ofArray(length) < heap * 8 / 10) {
                    arrays.add(new byte[length]);
                }
                arrays.clear();
            }
            System.out.println("filled");
        }
    }

    static final class PrintCharge {
        public static void main(String[] args) {
            System.out.println(HeapSize.ofArray(ABOVE_HALF_A_MEBIBYTE));
        }
    }
}
