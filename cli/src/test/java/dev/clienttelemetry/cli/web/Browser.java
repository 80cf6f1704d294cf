/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;

/** A headless Chromium with one page, driven over the Chrome DevTools protocol. */
public final class Browser implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 120;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LISTENING = Pattern.compile("DevTools listening on (ws://\\S+)");

    private final Process process;
    private final WebSocket socket;
    private final AtomicInteger lastId = new AtomicInteger();
    private final AtomicInteger loads = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> responses = new ConcurrentHashMap<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final String session;

    private Browser(Process process, URI address) {
        this.process = process;
        socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(address, new Messages())
                .join();
        String target = send(null, "Target.createTarget", Map.of("url", "about:blank"))
                .get("targetId")
                .asText();
        session = send(null, "Target.attachToTarget", Map.of("targetId", target, "flatten", true))
                .get("sessionId")
                .asText();
        for (String domain : List.of("Page", "Runtime", "Log")) {
            send(domain + ".enable", Map.of());
        }
    }

    /** Starts Chromium, or skips the test if it is not installed. */
    public static Browser start() throws IOException {
        // Not a @TempDir: Chromium's child processes still write to it while they end.
        Path profile = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "chromium");
        ProcessBuilder chromium = new ProcessBuilder(
                System.getenv().getOrDefault("CHROMIUM", "chromium"),
                "--headless",
                // Chromium's own sandbox does not work for root and in most containers; the pages are ours.
                "--no-sandbox",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--hide-scrollbars",
                "--no-first-run",
                "--disable-background-networking",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "about:blank");
        chromium.redirectErrorStream(true);
        Process process;
        try {
            process = chromium.start();
        } catch (IOException e) {
            return Assumptions.abort("needs Chromium: run src/build/install-chromium.sh, or set CHROMIUM to its path");
        }
        BufferedReader output = process.inputReader();
        StringBuilder read = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Matcher matcher = LISTENING.matcher(line);
            if (matcher.find()) {
                Thread rest = new Thread(() -> output.lines().forEach(more -> {}), "chromium-output");
                rest.setDaemon(true);
                rest.start();
                return new Browser(process, URI.create(matcher.group(1)));
            }
            read.append(line).append('\n');
        }
        throw new IllegalStateException("Chromium ended:\n" + read);
    }

    /** Opens a page and waits until its scripts have run. */
    public void open(URI address) {
        load(() -> send("Page.navigate", Map.of("url", address.toString())));
    }

    /** Clicks a link and waits for its page. */
    public void follow(String selector) {
        load(() -> click(selector));
    }

    private void load(Runnable navigation) {
        int before = loads.get();
        navigation.run();
        await().atMost(TIMEOUT_SECONDS, TimeUnit.SECONDS).until(() -> loads.get() > before);
    }

    /** Clicks with the mouse, which fails to reach an element that is covered. */
    void click(String selector) {
        evaluate(find(selector) + ".scrollIntoView({block: 'center'})");
        JsonNode box = evaluate(find(selector) + ".getClientRects()[0].toJSON()");
        for (String type : List.of("mousePressed", "mouseReleased")) {
            send(
                    "Input.dispatchMouseEvent",
                    Map.of(
                            "type",
                            type,
                            "button",
                            "left",
                            "clickCount",
                            1,
                            "x",
                            box.get("x").asInt() + 8,
                            "y",
                            box.get("y").asInt() + 8));
        }
    }

    /** Returns the visible text of an element; empty if there is none. */
    public String text(String selector) {
        return evaluate("(each => each?.checkVisibility() ? each.innerText : '')(" + find(selector) + ")")
                .asText();
    }

    private static String find(String selector) {
        return "document.querySelector(" + JSON.valueToTree(selector) + ")";
    }

    public JsonNode axeViolations() throws IOException {
        if (!evaluate("'axe' in window").asBoolean()) {
            try (InputStream script = Browser.class.getResourceAsStream("/axe.min.js")) {
                evaluate(new String(script.readAllBytes(), StandardCharsets.UTF_8) + "; 0");
            }
        }
        return evaluate("axe.run({resultTypes: ['violations']}).then(results => results.violations.map(violation =>"
                + " violation.id + ': ' + violation.nodes[0].html + ' ' + violation.nodes[0].failureSummary))");
    }

    /** Sets the size of the window in CSS pixels, and waits until the page has adapted. */
    public void resize(int width, int height) {
        send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
    }

    /** Prefers a colour scheme: light or dark. */
    void prefer(String scheme) {
        send(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Returns the value of a JavaScript expression; a promise's once it is settled. */
    public JsonNode evaluate(String expression) {
        JsonNode result =
                send("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        if (result.has("exceptionDetails")) {
            throw new AssertionError(expression + ": " + result.get("exceptionDetails"));
        }
        return result.get("result").path("value");
    }

    /** Presses a key that types nothing, such as ArrowLeft. */
    void press(String key) {
        for (String type : List.of("keyDown", "keyUp")) {
            send("Input.dispatchKeyEvent", Map.of("type", type, "key", key));
        }
    }

    void type(String text) {
        send("Input.insertText", Map.of("text", text));
    }

    /** Saves the whole page as {@code target/console/NAME.png}. */
    void screenshot(String name) throws IOException {
        resize(
                evaluate("innerWidth").asInt(),
                evaluate("document.body.offsetHeight").asInt());
        byte[] png = send("Page.captureScreenshot", Map.of("format", "png"))
                .get("data")
                .binaryValue();
        Files.write(Files.createDirectories(Path.of("target/console")).resolve(name + ".png"), png);
    }

    /** Returns the warnings, errors and dialogs of all pages so far. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    void forgetProblems() {
        problems.clear();
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private JsonNode send(String method, Map<String, Object> parameters) {
        return send(session, method, parameters);
    }

    private JsonNode send(String toSession, String method, Map<String, Object> parameters) {
        int id = lastId.incrementAndGet();
        ObjectNode message = JSON.createObjectNode().put("id", id).put("method", method);
        message.set("params", JSON.valueToTree(parameters));
        if (toSession != null) {
            message.put("sessionId", toSession);
        }
        CompletableFuture<JsonNode> response = new CompletableFuture<>();
        responses.put(id, response);
        synchronized (socket) {
            socket.sendText(message.toString(), true).join();
        }
        try {
            return response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new AssertionError(method + ": " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private final class Messages implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket webSocket, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                try {
                    received(JSON.readTree(text.toString()));
                } catch (IOException e) {
                    problems.add(e.toString());
                }
                text.setLength(0);
            }
            webSocket.request(1);
            return null;
        }

        private void received(JsonNode message) {
            if (message.has("id")) {
                CompletableFuture<JsonNode> response =
                        responses.remove(message.get("id").asInt());
                if (message.has("error")) {
                    response.completeExceptionally(
                            new IOException(message.get("error").toString()));
                } else {
                    response.complete(message.get("result"));
                }
                return;
            }
            JsonNode parameters = message.path("params");
            switch (message.path("method").asText()) {
                case "Runtime.exceptionThrown", "Page.javascriptDialogOpening" -> problems.add(parameters.toString());
                case "Page.loadEventFired" -> loads.incrementAndGet();
                case "Runtime.consoleAPICalled" -> addIfProblem(parameters, parameters.get("type"));
                case "Log.entryAdded" ->
                    addIfProblem(parameters, parameters.get("entry").get("level"));
                default -> {
                    // Not about problems.
                }
            }
        }

        private void addIfProblem(JsonNode parameters, JsonNode level) {
            if (List.of("error", "warning", "assert").contains(level.asText())) {
                problems.add(parameters.toString());
            }
        }
    }
}
