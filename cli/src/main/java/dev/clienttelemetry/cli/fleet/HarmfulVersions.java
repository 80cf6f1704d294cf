/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Looks up versions of client software that are known to be harmful, in the table {@code harmful-versions.txt}.
 * Immutable.
 */
public final class HarmfulVersions {

    private static final String ANY_KIND = "*";

    private static final HarmfulVersions BUNDLED = load();

    private final List<Harm> harms;

    /**
     * The harm that a range of versions does.
     *
     * @param software the software name
     * @param first the first version
     * @param last the last version
     * @param kind the kind of client, as {@link ClientKind#toString} writes it; {@code *} for all
     * @param text the harm, as a verb phrase
     * @param reference the address of the public report
     */
    public record Harm(String software, String first, String last, String kind, String text, String reference) {}

    private HarmfulVersions(List<Harm> harms) {
        this.harms = List.copyOf(harms);
    }

    /** Returns the table of this release. */
    public static HarmfulVersions bundled() {
        return BUNDLED;
    }

    private static HarmfulVersions load() {
        List<Harm> harms = new ArrayList<>();
        try (InputStream in = HarmfulVersions.class.getResourceAsStream("harmful-versions.txt");
                BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isBlank() && !line.startsWith("#")) {
                    String[] cells = line.split("\\s*\\|\\s*", -1);
                    harms.add(new Harm(cells[0], cells[1], cells[2], cells[3], cells[4], cells[5]));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new HarmfulVersions(harms);
    }

    /** Returns the whole table. */
    public List<Harm> all() {
        return harms;
    }

    /**
     * Returns the harms that a client is known for, empty if there are none.
     *
     * @param software the software name, as the client sends it
     * @param version the software version, as the client sends it
     * @param kind the kind of client
     */
    public List<Harm> of(String software, String version, ClientKind kind) {
        Software library = new Software(software, version).library();
        return harms.stream()
                .filter(harm -> harm.software().equals(library.name())
                        && (harm.kind().equals(ANY_KIND) || harm.kind().equals(kind.toString()))
                        && VersionOrder.compare(library.version(), harm.first()) >= 0
                        && VersionOrder.compare(library.version(), harm.last()) <= 0)
                .toList();
    }
}
