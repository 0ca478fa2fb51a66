/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Command;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** A sink for one test. It is deleted afterwards, because a failed task would end the waits of other tests. */
record DocumentSink(OwnConnectors sluice, String name) implements AutoCloseable {
    static final String ELASTICSEARCH = "io.sluice.connectors.elasticsearch.ElasticsearchSinkConnector";
    static final String MONGODB = "io.sluice.connectors.mongodb.MongoSinkConnector";

    /** The sink has dead letters. Each further setting is {@code KEY=VALUE}. */
    static DocumentSink create(
            OwnConnectors sluice, String name, String type, String url, String topics, String... more) {
        var settings = new HashMap<>(Map.of(
                "connector.class",
                type,
                "connection.url",
                url,
                "topics",
                topics,
                "errors.tolerance",
                "all",
                "errors.deadletterqueue.topic.name",
                name + ".dead-letters",
                "errors.deadletterqueue.context.headers.enable",
                "true"));
        Stream.of(more).map(setting -> setting.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
        sluice.createTopics(name + ".dead-letters");
        sluice.node
                .send("POST", "/connect/connectors", Map.of("name", name, "config", settings))
                .ok();
        return new DocumentSink(sluice, name);
    }

    /** Debezium's envelope for a table named {@code users}. */
    static String envelope(String operation, String schema, String after) {
        return "{'op':'%s','source':{'connector':'postgresql','schema':'%s','table':'users'},'after':%s}"
                .formatted(operation, schema, after);
    }

    void awaitProblem(String... words) {
        await().untilAsserted(
                        () -> assertThat(sluice.node.get(path() + "/status").body())
                                .contains("TableProblem")
                                .contains(words));
    }

    /** The sink must wait first, and warns when it goes on. */
    void acceptDifference(String... words) {
        sluice.node.awaitDifferenceAndAccept(name, words);
        awaitWarning(words);
    }

    void awaitWarning(String... words) {
        await().untilAsserted(() -> assertThat(warnings()).contains(words));
    }

    /** Those of all connectors. */
    String warnings() {
        return sluice.node.get("/v1/connectors").json().findValues("warnings").toString();
    }

    /** Saves the wait for the node's own restart. */
    void restart() {
        await().until(() ->
                sluice.node.send("POST", path() + "/tasks/0/restart", null).status() == 204);
    }

    void awaitRunning() {
        await().untilAsserted(() ->
                assertThat(sluice.node.get(path() + "/status").body()).doesNotContain("FAILED"));
    }

    void redeliver() {
        Command.Result result = sluice.node.sluice("connect", "redeliver", name);
        assertThat(result.exitCode()).as("%s", result).isZero();
    }

    @Override
    public void close() {
        await().until(() -> sluice.node.send("DELETE", path(), null).status() == 204);
    }

    private String path() {
        return "/connect/connectors/" + name;
    }
}
