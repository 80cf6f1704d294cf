/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static dev.clienttelemetry.distribution.Operator.VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares NOTICE and the licence texts of each archive with its libraries, both jars and relocated ones. */
class LicencesIT {
    private static final String PLUGIN = "kafka-client-telemetry";
    private static final String GATEWAY = "kafka-client-telemetry-gateway";
    private static final String CLI = "client-metrics";
    private static final List<String> ARCHIVES = List.of(PLUGIN, GATEWAY, CLI);

    private static final Pattern GROUP = Pattern.compile("\\[([\\w.]+)]");
    private static final Pattern TEXT = Pattern.compile("(licenses/[\\w-]+\\.txt)");

    @TempDir
    private static Path unpacked;

    private record Library(String group, String name, String version, List<String> licences) {
        String jar() {
            return name + "-" + version + ".jar";
        }

        Path inLocalRepository() {
            return Path.of(System.getProperty("maven.repo.local"), group.replace('.', '/'), name, version, jar());
        }
    }

    @BeforeAll
    static void unpack() throws Exception {
        for (String archive : ARCHIVES) {
            Operator.unpack(archive, Files.createDirectory(unpacked.resolve(archive)));
        }
    }

    @ParameterizedTest
    @FieldSource("ARCHIVES")
    void eachLibraryHasTheTextOfItsLicence(String archive) throws IOException {
        assertThat(file(archive, "LICENSE")).content().contains("Apache License", "Version 2.0");
        assertThat(libraries(archive))
                .isNotEmpty()
                .allSatisfy(library -> assertThat(entry(archive, library)).isNotEmpty())
                .filteredOn(library -> !library.licences().contains("Apache-2.0"))
                .allSatisfy(library -> {
                    String entry = entry(archive, library);
                    assertThat(entry).containsPattern(TEXT);
                    // RE2/J's POM names its licence without an SPDX identifier, so its list is empty.
                    assertThat(library.licences()).allMatch(entry::contains);
                });
    }

    @ParameterizedTest
    @FieldSource("ARCHIVES")
    void theLicenceTextsMatchTheNoticeFile(String archive) throws IOException {
        assertThat(fileNames(archive, "licenses"))
                .map(name -> "licenses/" + name)
                .hasSameElementsAs(matches(TEXT, notice(archive)));
    }

    @Test
    void noticeNamesOnlyShippedLibraries() throws IOException {
        List<Library> shipped = new ArrayList<>();
        for (String archive : ARCHIVES) {
            shipped.addAll(libraries(archive));
        }

        assertThat(shipped).map(Library::group).containsAll(matches(GROUP, notice(CLI)));
    }

    @Test
    void theCommandLineJarsMatchTheBillOfMaterials() throws IOException {
        assertThat(fileNames(CLI, "libs"))
                .filteredOn(jar -> !jar.startsWith(PLUGIN))
                .hasSameElementsAs(libraries(CLI).stream().map(Library::jar).toList());
    }

    /** A POM has only the licence of the Java code. */
    @Test
    void eachJarWithNativeCodeHasALicenceText() throws IOException {
        for (Library library : libraries(CLI)) {
            if (entryNames(file(CLI, "libs/" + library.jar())).stream().anyMatch(name -> name.endsWith(".so"))) {
                assertThat(entry(CLI, library)).as(library.jar()).containsPattern(TEXT);
            }
        }
    }

    /** These jars are also distributed without their archives. */
    @ParameterizedTest
    @ValueSource(strings = {PLUGIN, GATEWAY})
    void aJarWithRelocatedLibrariesContainsTheirTexts(String archive) throws IOException {
        List<String> texts = new ArrayList<>();
        for (Library library : libraries(archive)) {
            matches(TEXT, entry(archive, library)).forEach(text -> texts.add("META-INF/" + text));
        }

        assertThat(entryNames(file(archive, "libs/" + archive + "-" + VERSION + ".jar")))
                .filteredOn(name -> TEXT.matcher(name).find())
                .isNotEmpty()
                .hasSameElementsAs(texts);
    }

    /** Shading keeps only our own NOTICE, so that file must repeat the libraries' notices (Apache License, section 4d). */
    @ParameterizedTest
    @ValueSource(strings = {PLUGIN, GATEWAY})
    void noticeRepeatsTheNoticesOfRelocatedLibraries(String archive) throws IOException {
        for (Library library : libraries(archive)) {
            try (ZipFile jar = new ZipFile(library.inLocalRepository().toFile())) {
                for (ZipEntry file : Collections.list(jar.entries())) {
                    if (file.getName().contains("NOTICE")) {
                        String notice = new String(jar.getInputStream(file).readAllBytes(), StandardCharsets.UTF_8);
                        assertThat(entry(archive, library))
                                .as(library.jar())
                                .containsIgnoringWhitespaces(notice.split("\\R+"));
                    }
                }
            }
        }
    }

    /** Returns the libraries of other projects in an archive's bill of materials. */
    private static List<Library> libraries(String archive) throws IOException {
        JsonNode bill = new ObjectMapper()
                .readTree(file(archive, archive + "-" + VERSION + "-bom.json").toFile());
        return bill.get("components")
                .valueStream()
                .map(component -> new Library(
                        component.get("group").asText(),
                        component.get("name").asText(),
                        component.get("version").asText(),
                        component.path("licenses").findValuesAsText("id")))
                .filter(library -> !library.group().equals("dev.clienttelemetry"))
                .toList();
    }

    /** Returns the paragraph of NOTICE that names a library's group, or an empty text. */
    private static String entry(String archive, Library library) throws IOException {
        return Stream.of(notice(archive).split("\n\n"))
                .filter(paragraph -> matches(GROUP, paragraph).contains(library.group()))
                .findFirst()
                .orElse("");
    }

    private static String notice(String archive) throws IOException {
        return Files.readString(file(archive, "NOTICE"));
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private static Path file(String archive, String path) {
        return unpacked.resolve(archive).resolve(path);
    }

    private static List<String> fileNames(String archive, String directory) throws IOException {
        try (Stream<Path> files = Files.list(file(archive, directory))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private static List<String> entryNames(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }
}
