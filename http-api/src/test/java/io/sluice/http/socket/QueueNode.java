/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.partition.FolderRemoval;
import io.sluice.cluster.metadata.Controller;
import io.sluice.http.route.Json;
import io.sluice.http.socket.frame.FrameFormat;
import io.sluice.http.testing.NodeScript;
import io.sluice.http.testing.Web;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.testing.TokenIssuer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A real node with an authorizer, shared by the tests of a class. Requests come from a super user unless they name another. JSON is written with single quotes. */
final class QueueNode implements BeforeAllCallback, AfterAllCallback {
    static final int MAX_QUEUES = 30;

    private final TokenIssuer issuer = new TokenIssuer();
    private Path folder;
    Web web;

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        folder = Files.createTempDirectory("sluice-queues-");
        Map<String, String> settings = new HashMap<>(issuer.settings(folder));
        settings.putAll(Map.of(
                "log.dirs",
                folder.resolve("data").toString(),
                "sluice.http.authentication",
                "basic,bearer",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:root",
                "offsets.topic.num.partitions",
                "1",
                "share.coordinator.state.topic.num.partitions",
                "1",
                "group.share.min.record.lock.duration.ms",
                "1000",
                "group.share.record.lock.duration.ms",
                "300000",
                "group.share.max.record.lock.duration.ms",
                "300000"));
        settings.put("sluice.queues.max", Integer.toString(MAX_QUEUES));
        settings.put("transaction.state.log.num.partitions", "1");
        // Nothing may expire because the machine is slow.
        settings.put("quota.window.size.seconds", "20");
        settings.put("sluice.http.tickets.lifetime.ms", "90000");
        web = Web.start(folder.resolve("data"), settings);
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (web != null) {
            web.close();
        }
        FolderRemoval.remove(folder);
    }

    /** Changes a stored value, so that the checksum of its batch is wrong. */
    void damage(String topic, String value) throws Exception {
        Path log;
        try (Stream<Path> partitions = Files.list(folder.resolve("data/topics/" + topic))) {
            log = partitions.findFirst().orElseThrow().resolve("00000000000000000000.log");
        }
        byte[] content = Files.readAllBytes(log);
        content[new String(content, StandardCharsets.ISO_8859_1).indexOf(value)] ^= 1;
        Files.write(log, content, StandardOpenOption.WRITE);
    }

    Controller controller() {
        return web.node.controller();
    }

    String token(String user) {
        return issuer.token(user, Duration.ofHours(1));
    }

    HttpRequest.Builder request(String user, String path) {
        return web.request(path).header("Authorization", "Bearer " + token(user));
    }

    HttpResponse<String> post(String user, String path, String json) throws Exception {
        return web.send(request(user, path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))));
    }

    HttpResponse<String> patch(String user, String group, String configs) throws Exception {
        String body = "{'configs':{" + configs + "}}";
        return web.send(request(user, "/v1/queues/" + group)
                .header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    JsonNode post(String path, String json) throws Exception {
        return Web.json(post("root", path, json), 200);
    }

    JsonNode get(String path) throws Exception {
        return Web.json(web.send(request("root", path)), 200);
    }

    String ticket(String user) throws Exception {
        return Web.json(post(user, "/v1/tickets", ""), 201).get("ticket").asText();
    }

    /** @param entries the members of the request beside the subject */
    String grant(String issuer, String subject, String entries) throws Exception {
        String body = "{'subject':'" + subject + "','lifetime_ms':900000," + entries + "}";
        return Web.json(post(issuer, "/v1/grants", body), 201).get("grant").asText();
    }

    HttpRequest.Builder withGrant(String grant, String path) {
        return web.request(path).header("Authorization", "Bearer " + grant);
    }

    TestSocket socket(String user, String path) throws Exception {
        return socketWith(ticket(user), path);
    }

    TestSocket socketWith(String ticket, String path) {
        return socketWith(ticket, path, FrameFormat.JSON);
    }

    TestSocket socketWith(String ticket, String path, FrameFormat format) {
        return new TestSocket(URI.create("ws://" + web.uri("/").getAuthority() + path + "?ticket=" + ticket), format);
    }

    /** Creates a topic with records, and a group of the same name that starts at the first and has no backoff. */
    void queue(String name, int records) throws Exception {
        Web.json(post("root", "/v1/topics", "{'name':'" + name + "','partitions':1}"), 201);
        configure(name, "share.auto.offset.reset", "earliest");
        configure(name, "share.retry.backoff.ms", "0");
        if (records > 0) {
            produce(name, records);
        }
    }

    void produce(String topic, int records) throws Exception {
        post(
                "/v1/topics/" + topic + "/records",
                IntStream.range(0, records)
                        .mapToObj(i -> "{'value':'job " + i + "'}")
                        .toList()
                        .toString());
    }

    void append(String topic, BatchBuilder batch) throws Exception {
        ByteBuffer built = batch.build();
        byte[] body = new byte[built.remaining()];
        built.get(body);
        var request = request("root", "/v1/topics/" + topic + "/partitions/0/batches")
                .header("Content-Type", "application/vnd.sluice.batches")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        Web.json(web.send(request), 200);
    }

    void configure(String group, String key, String value) {
        var change = new Controller.ConfigChange(
                Controller.ResourceType.GROUP,
                group,
                false,
                List.of(new Controller.ConfigOp(key, Controller.Operation.SET, value)));
        assertThat(controller()
                        .alterConfigs(List.of(change), false)
                        .toCompletableFuture()
                        .join())
                .allMatch(result -> result.error() == ErrorCode.NONE);
    }

    /** The records of a lease on the topic with the name of the group. */
    JsonNode lease(String name, int max) throws Exception {
        return post("/v1/queues/" + name + "/lease", "{'topics':['" + name + "'],'wait':30000,'max':" + max + "}")
                .get("records");
    }

    HttpResponse<String> settle(JsonNode record, String outcome) throws Exception {
        return post(
                "root",
                "/v1/queues/" + record.get("topic").asText() + "/acks",
                "{'lease':%s,'topic':%s,'partition':0,'%s':[[%s,%<s]]}"
                        .formatted(record.get("lease"), record.get("topic"), outcome, record.get("offset")));
    }

    void awaitCounts(String group, int waiting, int inDelivery, int failed) {
        await().untilAsserted(() -> {
            JsonNode queue = get("/v1/queues/" + group);
            assertThat(queue.findValues("error")).isEmpty();
            assertThat(Stream.of("waiting", "inDelivery", "failed")
                            .map(name -> queue.get(name).asInt()))
                    .containsExactly(waiting, inDelivery, failed);
        });
    }

    /** Rejects the first record of a queue, and waits for its dead letter. */
    void deadLetter(String name, boolean copy) throws Exception {
        configure(name, "errors.deadletterqueue.copy.record.enable", Boolean.toString(copy));
        Web.json(settle(lease(name, 1).get(0), "reject"), 200);
        awaitDeadLetters(name, 1);
    }

    JsonNode awaitDeadLetters(String group, int count) {
        String path = "/v1/topics/dlq." + group + "/partitions/0/records?offset=0&limit=1000";
        return await().until(
                        () -> Json.MAPPER
                                .readTree(web.send(request("root", path)).body())
                                .path("records"),
                        letters -> letters.size() >= count);
    }

    Stream<String> stream(String user, String name, int max) throws Exception {
        var response = HttpClient.newHttpClient()
                .send(
                        request(user, "/v1/queues/" + name + "/stream?value=json&topics=" + name + "&max=" + max)
                                .version(HttpClient.Version.HTTP_1_1)
                                .build(),
                        HttpResponse.BodyHandlers.ofLines());
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body().filter(line -> line.startsWith("data: ")).map(line -> line.substring("data: ".length()));
    }

    /** Runs a script that has the constants {@code url} and {@code credentials}. */
    List<String> script(String user, String text) throws Exception {
        return NodeScript.start(
                        folder,
                        "import { produce, queue, subscribe } from './sluice.mjs';\nconst url = '" + web.uri("/")
                                + "', credentials = { token: async () => '" + token(user) + "' };\n" + text)
                .output();
    }
}
