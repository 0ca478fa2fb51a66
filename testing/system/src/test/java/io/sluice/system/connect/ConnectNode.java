/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Command;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.QuickJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A node as a process, with what tests of Connect need: its commands, its HTTP, its worker and its plugins. */
public final class ConnectNode implements AutoCloseable {
    public static final ObjectMapper JSON = new ObjectMapper();

    /** For JVMs that live only seconds. */
    public static final String QUICK_JVM = QuickJvm.OPTIONS;

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path data;
    private final SluiceProcess process;

    public record Response(int status, HttpHeaders headers, String body) {
        public JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (JsonProcessingException e) {
                throw new AssertionError("not JSON: " + this, e);
            }
        }

        /** The body of a response that must have succeeded. */
        public JsonNode ok() {
            assertThat(status).as("status of %s", body).isBetween(200, 299);
            return json();
        }
    }

    /** For a node that the test has started itself, usually from {@link #builder}. */
    public ConnectNode(Path data, SluiceProcess process) {
        this.data = data;
        this.process = process;
    }

    public static ConnectNode start(Path data) throws IOException {
        return start(data, Map.of());
    }

    public static ConnectNode start(Path data, Map<String, String> settings) throws IOException {
        return new ConnectNode(data, builder(data, settings).start());
    }

    /** A node with {@link NodeSettings}, whose JVMs start quickly. The test's own settings win. */
    public static SluiceProcess.Builder builder(Path data, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(Map.of("sluice.connect.java.options", JvmOptions.CONNECT));
        all.putAll(NodeSettings.of(settings));
        SluiceProcess.Builder builder = SluiceProcess.in(data).javaOptions(JvmOptions.SLUICE);
        all.forEach(builder::set);
        return builder;
    }

    public SluiceProcess process() {
        return process;
    }

    public Path data() {
        return data;
    }

    public Path plugins() {
        return data.resolve("connect/plugins");
    }

    public String bootstrap() {
        return process.bootstrap();
    }

    /** {@code http://HOST:PORT}. */
    public String http() {
        return process.http();
    }

    /** Adds {@link TestPlugin} under the name {@code test}, in one step. */
    public ConnectNode installTestPlugin() throws IOException {
        Path draft = TestPlugin.write(plugins().resolve(".test/test.jar")).getParent();
        Files.move(draft, plugins().resolve("test"));
        return this;
    }

    /** The command {@code sluice WORDS}, as it is. */
    public static Command command(String... words) {
        try {
            return Command.of(SluiceProcess.launcher().toString())
                    .with(words)
                    .withEnvironment("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs {@code sluice WORDS --bootstrap} with this node's address and no input, whatever its exit code. */
    public Command.Result sluice(String... words) {
        return command(words).with("--bootstrap", bootstrap()).tryRun("");
    }

    public Response get(String path) {
        return send("GET", path, null);
    }

    /**
     * @param body null for none; a string is sent as it is, and anything else as JSON
     * @param headers names and values in turn
     */
    public Response send(String method, String path, Object body, String... headers) {
        return request(method, http() + path, body, headers);
    }

    /** Accepts the difference at which a sink waits, as its error says. Returns false if the error names none. */
    public boolean acceptDifference(String sink, String error) {
        Matcher id = Pattern.compile("add (\\w+) to the setting (accepted\\.differences)")
                .matcher(error);
        if (!id.find()) {
            return false;
        }
        String path = "/connect/connectors/" + sink + "/config";
        String earlier = get(path).ok().path(id.group(2)).asText();
        Map<String, String> patch = Map.of(id.group(2), earlier.isEmpty() ? id.group(1) : earlier + "," + id.group(1));
        await().until(() -> send("PATCH", path, patch).status() == 200);
        return true;
    }

    /** Waits until a sink waits at a difference with these words, and accepts it. */
    public void awaitDifferenceAndAccept(String sink, String... words) {
        String status = await().until(
                        () -> get("/connect/connectors/" + sink + "/status").body(),
                        body -> Stream.of(words).allMatch(body::contains));
        assertThat(acceptDifference(sink, status)).as(status).isTrue();
    }

    /** Like {@link #send}, for a whole URL. */
    public static Response request(String method, String url, Object body, String... headers) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                    .timeout(Patience.WITHIN)
                    .method(method, BodyPublishers.noBody());
            if (body != null) {
                String text = body instanceof String given ? given : JSON.writeValueAsString(body);
                request.method(method, BodyPublishers.ofString(text)).header("Content-Type", "application/json");
            }
            for (int i = 0; i < headers.length; i += 2) {
                request.setHeader(headers[i], headers[i + 1]);
            }
            HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Response(response.statusCode(), response.headers(), response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Creates or changes a connector. It repeats the request while the worker starts or its group rebalances. */
    public JsonNode create(String name, Map<String, String> config) {
        return await().until(
                        () -> send("PUT", "/connect/connectors/" + name + "/config", config),
                        response -> response.status() < 503 && response.status() != 409)
                .ok();
    }

    /** Waits until a connector has tasks, and all are in a state. Returns its status. */
    public JsonNode awaitTasks(String name, String state) {
        return await().until(
                        () -> get("/connect/connectors/" + name + "/status").json(), status -> {
                            List<String> states = status.path("tasks").findValuesAsText("state");
                            return !states.isEmpty() && states.stream().allMatch(state::equals);
                        });
    }

    /** The sum of the series in {@code /metrics} whose line begins like this. There must be one. */
    public double metric(String start) {
        List<String> lines = get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(start))
                .toList();
        assertThat(lines).as("series of %s", start).isNotEmpty();
        return lines.stream()
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    public Optional<ProcessHandle> worker() {
        return ProcessHandle.of(process.pid()).stream()
                .flatMap(ProcessHandle::children)
                .filter(child -> Arrays.stream(child.info().arguments().orElse(new String[0]))
                        .anyMatch(word -> word.endsWith("sluice-connect-worker.jar")))
                .findFirst();
    }

    /** Java calls an orphan alive until somebody has collected its exit code. In a container nobody may do so. */
    public static boolean hasEnded(ProcessHandle process) {
        return !process.isAlive() || process.info().command().isEmpty();
    }

    /** The worker's newest log file; empty if there is none. */
    public String workerLog() {
        Path log = data.resolve("logs/connect.log");
        try {
            return Files.exists(log) ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** kill -9 of the node alone. Its worker must end by itself. */
    public void killNodeOnly() {
        process.signal("KILL");
        process.awaitEnd();
    }

    /** Kills the node and its worker. */
    @Override
    public void close() {
        process.close();
    }
}
