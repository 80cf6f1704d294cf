/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.testing.broker.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads {@code examples/compose} with Docker Compose, and translates its settings for processes on this machine: a
 * mounted path becomes its source, and an address becomes a free port on the loopback interface.
 */
final class ComposeFile {
    static final Path DIRECTORY = Path.of("../examples/compose");

    private static final Pattern ADDRESS = Pattern.compile("([\\w.]+):(\\d{4,5})\\b");
    private static final Pattern PORT_OPTION = Pattern.compile("--port=(\\d+)");
    private static final List<String> LOCAL_HOSTS = List.of("localhost", "127.0.0.1", "0.0.0.0");

    private final JsonNode services;
    private final Map<String, Integer> ports = new HashMap<>();

    ComposeFile(String dockerCompose) throws Exception {
        services = new ObjectMapper()
                .readTree(Operator.run(DIRECTORY, "'" + dockerCompose + "' config --format json"))
                .get("services");
    }

    /** Returns the services as Compose has resolved them. */
    JsonNode services() {
        return services;
    }

    /** Returns the translated command of a service. */
    List<String> command(String service) {
        List<String> command = new ArrayList<>();
        services.get(service).get("command").forEach(word -> command.add(translate(service, word.asText())));
        return command;
    }

    /** Returns the translated environment of a service. */
    Map<String, String> environment(String service) {
        Map<String, String> environment = new HashMap<>();
        for (Map.Entry<String, JsonNode> variable :
                services.get(service).get("environment").properties()) {
            environment.put(
                    variable.getKey(), translate(service, variable.getValue().asText()));
        }
        return environment;
    }

    /** Returns the paths on this machine that a service has mounted in a directory of its container. */
    List<String> mountedIn(String service, String directory) {
        List<String> sources = new ArrayList<>();
        for (JsonNode volume : services.get(service).get("volumes")) {
            if (Path.of(volume.get("target").asText()).getParent().equals(Path.of(directory))) {
                sources.add(volume.get("source").asText());
            }
        }
        return sources;
    }

    /** Translates the paths and addresses in a text that a service reads. */
    String translate(String service, String text) {
        String local = ADDRESS.matcher(text).replaceAll(address -> {
            String host = address.group(1);
            assertThat(services.has(host) || LOCAL_HOSTS.contains(host))
                    .as("%s can resolve %s", service, host)
                    .isTrue();
            return "127.0.0.1:" + port(address.group(2));
        });
        local = PORT_OPTION.matcher(local).replaceAll(option -> "--port=" + port(option.group(1)));
        local = local.replace("0.0.0.0", "127.0.0.1");
        for (JsonNode volume : services.get(service).get("volumes")) {
            local = local.replace(
                    volume.get("target").asText(), volume.get("source").asText());
        }
        return local;
    }

    private int port(String inContainer) {
        return ports.computeIfAbsent(inContainer, port -> {
            try {
                return FreePorts.next();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
