/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.broker.JavaProcess;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the compiled filter on the newest Kroxylicious API on Maven Central with the newest compatible kafka-clients,
 * and the protocol rules on the newest kafka-clients of all. Later runtimes are not available, so they cannot be tested
 * directly.
 */
class NewerHostTest {
    private static final Path NEWER_HOST = Path.of("target", "newer-host").toAbsolutePath();

    @TempDir
    Path directory;

    @Test
    @Tag("extended")
    void theSameClassesServeANewerHost() throws Exception {
        assertThat(JavaProcess.run(directory, newerClassPath(), NewerHostProbe.class)
                        .lines())
                .containsSubsequence("offered 3", "subscribed 0 []", "pushed 0 1 of User:alice", "overrides [5, 5]");
    }

    @Test
    void theFactoryImplementsTheNewerInterface() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (Path entry : newerClassPath()) {
            urls.add(entry.toUri().toURL());
        }
        try (URLClassLoader host = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> factory = host.loadClass(ClientTelemetryGateway.class.getName());
            Class<?> filter = host.loadClass(ClientTelemetryFilter.class.getPackageName() + ".FiveParameterFilter");
            for (Class<?> type : List.of(factory, filter)) {
                for (Class<?> implemented : type.getInterfaces()) {
                    for (var method : implemented.getMethods()) {
                        var found = type.getMethod(method.getName(), method.getParameterTypes());
                        assertThat(Modifier.isAbstract(found.getModifiers()))
                                .as(found.toString())
                                .isFalse();
                    }
                }
            }
        }
    }

    /** Returns this test's class path with different jars for Kroxylicious' API and kafka-clients. */
    private static List<Path> newerClassPath() throws IOException {
        List<Path> classPath = new ArrayList<>();
        try (Stream<Path> jars = Files.list(NEWER_HOST)) {
            jars.forEach(classPath::add);
        }
        assertThat(classPath).hasSize(2);
        classPath.addAll(JavaProcess.classPathWithout("kroxylicious-api", "kafka-clients"));
        return classPath;
    }
}
