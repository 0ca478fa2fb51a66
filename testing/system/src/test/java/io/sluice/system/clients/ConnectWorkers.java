/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Workers of Kafka Connect with the settings of {@code examples/connect}, which run one connector with one task. */
final class ConnectWorkers implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(2);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String connector;

    /** By {@code host:port}, which is also a worker's id. */
    private final Map<String, Daemon> workers = new TreeMap<>();

    /** The worker that receives the requests. It is never the one that was killed last. */
    private String contact;

    ConnectWorkers(String bootstrap, Path folder, String connector, int count) throws IOException {
        this.connector = connector;
        for (int port : ReservedPorts.next(count)) {
            contact = "127.0.0.1:" + port;
            Map<String, String> changes = new HashMap<>();
            changes.put("bootstrap.servers", bootstrap);
            changes.put("listeners", "http://" + contact);
            changes.put("plugin.path", Installed.folder("connect-plugins").toString());
            changes.put("offset.storage.partitions", "2");
            // By default, the task of a lost worker moves only after five minutes.
            changes.put("scheduled.rebalance.max.delay.ms", "0");
            changes.put("session.timeout.ms", "6000");
            changes.put("heartbeat.interval.ms", "500");
            Command command = Command.java("kafka-connect-4.3.1", "org.apache.kafka.connect.cli.ConnectDistributed")
                    .with(Examples.settings("connect/worker.properties", folder, changes));
            workers.put(contact, new Daemon("connect-" + workers.size(), command));
        }
    }

    /** Creates the connector and waits until its task runs. */
    void createConnector(JsonNode config) {
        workers.keySet().forEach(this::awaitHealthy);
        var put = request(contact, "connectors/" + connector + "/config")
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(config.toString()));
        // Workers refuse changes during a rebalance.
        workers.get(contact).awaiting("the connector").untilAsserted(() -> assertSucceeds(put));
        awaitRunningTask();
    }

    /** Kills the worker that runs the task. The other one takes over; it is restarted if it was killed before. */
    void killWorkerOfTask() {
        String victim = awaitRunningTask().path("worker_id").asText();
        workers.get(victim).kill();
        contact = workers.keySet().stream()
                .filter(id -> !id.equals(victim))
                .findFirst()
                .orElseThrow();
        if (!workers.get(contact).isAlive()) {
            workers.get(contact).start();
            awaitHealthy(contact);
        }
    }

    void assertTaskHasNotFailed() throws IOException, InterruptedException {
        workers.get(contact).assertAlive();
        JsonNode task = task();
        assertThat(task.path("state").asText())
                .as("%s", task.path("trace").asText())
                .isNotEqualTo("FAILED");
    }

    private JsonNode awaitRunningTask() {
        return workers.get(contact)
                .awaiting("a running task")
                .failFast(this::assertTaskHasNotFailed)
                .until(this::task, task -> task.path("state").asText().equals("RUNNING"));
    }

    private JsonNode task() throws IOException, InterruptedException {
        return JSON.readTree(send(request(contact, "connectors/" + connector + "/tasks/0/status"))
                .body());
    }

    private void awaitHealthy(String worker) {
        workers.get(worker)
                .awaiting("a healthy worker")
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertSucceeds(request(worker, "health")));
    }

    private void assertSucceeds(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = send(request);
        assertThat(response.statusCode()).as("%s", response.body()).isIn(200, 201);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(String worker, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + worker + "/" + path))
                .timeout(ANSWERS_WITHIN);
    }

    @Override
    public void close() {
        workers.values().forEach(Daemon::close);
    }
}
