/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import io.opentelemetry.api.OpenTelemetry;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PackagedJarIT {
    private static final String SHADED = "dev.clienttelemetry.shaded.";

    /** The bundled libraries refer to these packages, but work without them. */
    private static final List<String> OPTIONAL_PACKAGES = List.of(
            // The JVM ignores missing annotations.
            "com.google.auto.value.",
            "javax.annotation.",
            // OkHttp uses one of these only if it is the JVM's first security provider.
            "org.bouncycastle.jsse.",
            "org.conscrypt.",
            "org.openjsse.",
            // The SDK checks whether this API is present.
            SHADED + "io.opentelemetry.api.incubator.");

    private static JarFile jar;

    @BeforeAll
    static void open() throws IOException {
        jar = new JarFile(BrokerWithPlugin.pluginJar().toFile());
    }

    @AfterAll
    static void close() throws IOException {
        jar.close();
    }

    @Test
    void containsNoClassOutsideItsOwnPackages() {
        assertThat(names(".class"))
                .isNotEmpty()
                .allMatch(name -> name.startsWith("dev/clienttelemetry/"))
                .noneMatch(name -> name.endsWith("module-info.class"));
        assertThat(names(""))
                .allMatch(name -> name.startsWith("dev/")
                        || name.matches("META-INF/(MANIFEST\\.MF|LICENSE|NOTICE|licenses/.*|services/.*)?"));
    }

    @Test
    void containsNoClassOfTheCommandLine() {
        assertThat(names("")).noneMatch(name -> name.matches(".*/(cli|picocli|jline|jetty)/.*"));
    }

    @Test
    void containsNothingThatTheBrokerProvides() {
        assertThat(names(".class"))
                .noneMatch(name -> name.contains("/org/apache/kafka/")
                        || name.contains("/slf4j/")
                        || name.contains("/yammer/")
                        || name.contains("/examples/"));
    }

    @Test
    void containsItsLicenceAndNamesAllBundledLibraries() throws Exception {
        assertThat(text("META-INF/LICENSE")).contains("Apache License").contains("Version 2.0");
        assertThat(text("META-INF/NOTICE"))
                .contains("OpenTelemetry Java " + versionOf(OpenTelemetry.class))
                .contains("OkHttp " + versionOf(okhttp3.OkHttpClient.class))
                .contains("Okio " + versionOf(okio.Buffer.class))
                .contains("Kotlin Standard Library " + versionOf(kotlin.Unit.class))
                .contains("Prometheus Java Client " + versionOf(PrometheusTextFormatWriter.class))
                .contains("Protocol Buffers " + bundledProtobuf())
                .contains("RE2/J " + versionOf(com.google.re2j.Pattern.class))
                .contains("SnakeYAML Engine " + versionOf(org.snakeyaml.engine.v2.api.Load.class));
        assertThat(bundledPackages())
                .as("bundled packages, each from a library that NOTICE lists")
                .containsExactlyInAnyOrder(
                        "com.google",
                        "io.opentelemetry",
                        "io.prometheus",
                        "kotlin",
                        "okhttp3",
                        "okio",
                        "org.snakeyaml");
    }

    /** Prometheus' client has the version in a package name. */
    private static String bundledProtobuf() {
        Pattern versioned = Pattern.compile(".*/com_google_protobuf_([0-9_]+)/Utf8\\.class");
        return names(".class").stream()
                .map(versioned::matcher)
                .filter(Matcher::matches)
                .map(matcher -> matcher.group(1).replace('_', '.'))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The jar lacks the Protocol Buffers of Prometheus' client"));
    }

    @Test
    void reportsItsVersion() throws Exception {
        String version = jar.getManifest().getMainAttributes().getValue("Implementation-Version");

        assertThat(jar.getName()).endsWith("kafka-client-telemetry-" + version + ".jar");
    }

    @Test
    void everyDeclaredServiceCanBeLoaded() throws Exception {
        List<String> services = names("").stream()
                .filter(name -> name.matches("META-INF/services/.+"))
                .toList();
        try (URLClassLoader loader = brokerLoader()) {
            for (String file : services) {
                Class<?> service = loader.loadClass(file.substring("META-INF/services/".length()));
                List<String> providers =
                        text(file).lines().filter(line -> !line.isBlank()).toList();
                assertThat(providers).as(file).isNotEmpty();
                for (String provider : providers) {
                    assertThat(loader.loadClass(provider)
                                    .getDeclaredConstructor()
                                    .newInstance())
                            .isInstanceOf(service);
                }
            }
        }
    }

    @Test
    void linksAgainstTheBrokersClassPathAlone() throws Exception {
        try (URLClassLoader loader = brokerLoader()) {
            for (String name : names(".class")) {
                if (!name.startsWith("dev/clienttelemetry/shaded/")) {
                    Class<?> loaded = Class.forName(className(name), true, loader);
                    assertThat(loaded.getDeclaredMethods()).as(name).isNotNull();
                    assertThat(loaded.getClassLoader()).isSameAs(loader);
                }
            }
            for (String reporter : List.of(BrokerWithPlugin.REPORTER, BrokerWithPlugin.RECEIVER_REPORTER)) {
                assertThat(loader.loadClass(reporter).getDeclaredConstructor().newInstance())
                        .isNotNull();
            }
        }
    }

    /** The JVM resolves classes lazily, so a missing class would otherwise fail only when a rare path runs in a broker. */
    @Test
    void everyReferencedClassIsBundledProvidedOrOptional() throws Exception {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int exitCode = ToolProvider.findFirst("jdeps")
                .orElseThrow()
                .run(writer, writer, "-verbose:class", "-filter:none", jar.getName());
        assertThat(exitCode).as("%s", output).isZero();

        try (URLClassLoader loader = brokerLoader()) {
            assertThat(Pattern.compile("(?m)^ +\\S+ +-> (\\S+)")
                            .matcher(output.toString())
                            .results()
                            .map(reference -> reference.group(1))
                            .distinct())
                    .isNotEmpty()
                    .filteredOn(name -> loader.getResource(name.replace('.', '/') + ".class") == null)
                    .filteredOn(name -> OPTIONAL_PACKAGES.stream().noneMatch(name::startsWith))
                    .isEmpty();
        }
    }

    /**
     * The Shade plugin changes every string that starts like a relocated package. That is correct for the names of
     * classes and properties, but wrong for strings that are sent over the wire.
     */
    @Test
    void shadingChangesOnlyClassAndPropertyNames() throws Exception {
        Set<String> renamed = new TreeSet<>();
        Set<String> kept = new TreeSet<>();
        for (String name : names(".class")) {
            if (name.startsWith("dev/clienttelemetry/shaded/kotlin/")
                    || name.startsWith("dev/clienttelemetry/shaded/io/prometheus/")) {
                // None of these strings is sent over the wire.
                continue;
            }
            for (String text : strings(name)) {
                if (text.startsWith(SHADED) && jar.getEntry(text.replace('.', '/') + ".class") == null) {
                    renamed.add(text.substring(SHADED.length()));
                } else if (text.startsWith("io.opentelemetry.")) {
                    kept.add(text);
                }
            }
        }

        assertThat(renamed)
                .as("renamed strings that name no class of the jar; is the new one a name on the wire?")
                .containsExactlyInAnyOrder(
                        // These are optional classes that are looked up by name.
                        "io.opentelemetry.api.incubator.ExtendedOpenTelemetry",
                        "io.opentelemetry.api.incubator.common.ContextAttributes",
                        "io.opentelemetry.api.incubator.internal.ObfuscatedExtendedOpenTelemetry",
                        "io.opentelemetry.api.incubator.logs.ExtendedDefaultLoggerProvider",
                        "io.opentelemetry.api.incubator.metrics.ExtendedDefaultMeterProvider",
                        "io.opentelemetry.api.incubator.trace.ExtendedDefaultTracerProvider",
                        "io.opentelemetry.sdk.testing.context.SettableContextStorageProvider",
                        // A name in Kotlin's metadata, which only its compiler reads.
                        "kotlin.jdk7.AutoCloseableKt",
                        // Prefixes of classes in stack traces and of threads.
                        "io.opentelemetry.api.",
                        "io.opentelemetry.context.",
                        "okhttp3.",
                        // These are a logger and system properties. Those of an agent in the same JVM must not affect
                        // the plugin.
                        "io.opentelemetry.usage",
                        "io.opentelemetry.context.contextStorageProvider",
                        "io.opentelemetry.context.contextStorageProvider property set but no matching class could be"
                                + " found, requested: ",
                        "io.opentelemetry.context.enableStrictContext");
        assertThat(kept).containsExactly("io.opentelemetry.sdk.metrics");
    }

    private static List<String> names(String suffix) {
        return jar.stream()
                .map(JarEntry::getName)
                .filter(name -> name.endsWith(suffix))
                .toList();
    }

    private static Set<String> bundledPackages() {
        Set<String> packages = new TreeSet<>();
        Pattern first = Pattern.compile("dev/clienttelemetry/shaded/((?:(?:io|org|com|net|dev)/)?[^/]+)/.*");
        for (String name : names(".class")) {
            Matcher matcher = first.matcher(name);
            if (matcher.matches()) {
                packages.add(matcher.group(1).replace('/', '.'));
            }
        }
        return packages;
    }

    private static List<String> strings(String entry) throws IOException {
        try (InputStream in = jar.getInputStream(jar.getEntry(entry))) {
            return ClassFileStrings.read(in);
        }
    }

    private static String text(String entry) throws IOException {
        try (InputStream in = jar.getInputStream(jar.getEntry(entry))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String className(String entry) {
        return entry.substring(0, entry.length() - ".class".length()).replace('/', '.');
    }

    /** Returns the version in the name of the jar that provides a class on the test class path. */
    private static String versionOf(Class<?> bundled) throws URISyntaxException {
        String file = new File(bundled.getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .getName();
        Matcher version = Pattern.compile(".+?-(\\d.*)\\.jar").matcher(file);
        assertThat(version.matches()).as(file).isTrue();
        return version.group(1);
    }

    /** Returns a class loader with only the packaged jar, Kafka and its codecs, SLF4J and the JDK. */
    private static URLClassLoader brokerLoader() throws Exception {
        List<URL> path = new ArrayList<>();
        path.add(Path.of(jar.getName()).toUri().toURL());
        for (String broker : List.of(
                "org.apache.kafka.common.metrics.MetricsReporter",
                "org.apache.kafka.server.metrics.KafkaYammerMetrics",
                "com.yammer.metrics.core.MetricsRegistry",
                "com.github.luben.zstd.Zstd",
                "net.jpountz.lz4.LZ4Factory",
                "org.xerial.snappy.Snappy",
                "com.fasterxml.jackson.databind.ObjectMapper",
                "com.fasterxml.jackson.core.JsonFactory",
                "com.fasterxml.jackson.annotation.JsonFormat",
                "org.slf4j.Logger")) {
            path.add(Class.forName(broker).getProtectionDomain().getCodeSource().getLocation());
        }
        return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
