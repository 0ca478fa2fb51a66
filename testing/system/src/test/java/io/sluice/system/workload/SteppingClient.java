/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.checker.Event;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** A client without a library that retries for it. It makes one request after the other, and turns to another node when one fails. */
abstract class SteppingClient extends Client {
    static final ObjectMapper JSON = new ObjectMapper();
    static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final Duration BACKOFF = Duration.ofMillis(200);

    final Recorder recorder;
    final Random random;
    private final List<Endpoints> nodes;
    private final Duration pause;
    private volatile Endpoints node;

    SteppingClient(String name, List<Endpoints> nodes, Duration pause, Recorder recorder, long seed) {
        super(name);
        this.nodes = nodes;
        this.pause = pause;
        this.recorder = recorder;
        this.random = new Random(seed);
        this.node = anyNode();
    }

    /** Does one piece of work, and returns whether something was acknowledged. A checked exception means that the node is away. */
    abstract boolean step() throws IOException, ExecutionException, TimeoutException, InterruptedException;

    /** Closes the connection, if there is one. */
    void disconnect() {}

    /** Checks what the history checker cannot. The writers have stopped, and {@code values} are those in the topic. */
    void verify(Set<String> values) {}

    @Override
    final void run() {
        try {
            while (!isStopping()) {
                try {
                    if (step()) {
                        recorder.committed(toString());
                    }
                    LockSupport.parkNanos(pause.toNanos());
                } catch (IOException | UncheckedIOException | ExecutionException | TimeoutException e) {
                    recorder.add(new Event.Trouble(recorder.now(), this + " failed: " + e));
                    disconnect();
                    node = anyNode();
                    LockSupport.parkNanos(BACKOFF.toNanos());
                }
            }
        } catch (InterruptedException abandoned) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | AssertionError e) {
            recorder.error(toString(), e);
        } finally {
            disconnect();
        }
    }

    private Endpoints anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    Endpoints node() {
        return node;
    }

    /** Returns the body of the response. A status from 500 on counts as a node that is away. */
    JsonNode request(String method, String path, String json) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.http() + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .timeout(Patience.WITHIN)
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 500) {
            throw new IOException(response.body());
        }
        return JSON.readTree(response.body());
    }
}
