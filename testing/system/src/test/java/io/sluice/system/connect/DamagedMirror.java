/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A migration in which each topic has another accident. They share one mirror, which takes seconds to start. */
record DamagedMirror(String from, MirrorPeer source, ConnectNode node, MirrorPeer target) {
    private static final String CONNECTOR = "/connect/connectors/damaged.records";
    private static final List<String> DAMAGED = List.of("d-longer", "d-shorter", "d-replaced", "d-cut");
    private static final List<String> TOPICS =
            Stream.concat(DAMAGED.stream(), Stream.of("d-expired", "d-old")).toList();

    void assertEachAccidentIsNamed() throws Exception {
        // Given topics with ten records, of which the mirror has found one by itself
        for (String topic : TOPICS.subList(1, TOPICS.size())) {
            fill(topic, 10);
        }
        source.commit("reader", "d-cut", 10);
        create();
        fill(TOPICS.get(0), 10);
        await().until(() -> target.topics().containsAll(TOPICS));
        awaitCopies(TOPICS);

        // When
        damage();

        // Then the other topics go on, and no copy mixes two topics
        await().until(() ->
                target.read("d-expired").size() == 12 && target.read("d-old").size() == 15);
        assertThat(refusal("status"))
                .contains(
                        "created again in the source: d-longer, d-shorter; delete d-longer, d-shorter here, and run",
                        "copies were deleted: d-replaced;",
                        "that the source still has: d-cut;",
                        "before they were copied: d-expired-0 (up to 3 records).");
        assertThat(target.read("d-longer")).hasSize(10);
        assertThat(target.read("d-shorter")).hasSize(10);
        assertThat(target.read("d-replaced")).isEmpty();
        await().untilAsserted(() -> assertThat(warnings())
                .contains("d-longer", "d-shorter", "d-replaced")
                .doesNotContain("d-expired"));
        assertThat(LoadedCli.run(ConnectNode.command("mirror", "list", "--bootstrap", node.bootstrap())))
                .anyMatch(line -> line.matches("damaged .* migrate +(damaged|unassigned) +The .* d-.*"));
    }

    void repairAndFinish() throws Exception {
        assertTheRemedyWorks();
        assertThat(refusal("finish")).contains("d-old may have been created again; delete d-old here");
        assertFinishNamesAbortedRecords();
    }

    void abandon() {
        for (String connector : List.of(CONNECTOR.replace(".records", ".offsets"), CONNECTOR)) {
            await().until(() -> node.send("DELETE", connector, null).status() < 300);
        }
    }

    private List<String> create() {
        return LoadedCli.run(mirror("create", "--migrate", "--from", from, "--topics", "d-.*")
                .with("refresh.topics.interval.seconds=1")
                .with(MirrorPeer.shortWaits()));
    }

    private void damage() throws Exception {
        replace("d-shorter", 4);
        await().until(() -> node.workerLog().contains("leaves out d-shorter"));
        await().until(() -> node.send("PUT", CONNECTOR + "/stop", null).status() < 300);
        await().until(() -> node.get(CONNECTOR + "/status").ok().path("tasks").isEmpty());
        replace("d-longer", 15);
        removeIds("d-old");
        replace("d-old", 15);
        delete(target, List.of("d-replaced"));
        write("d-replaced", 1);
        cut(target, "d-cut", 4);
        write("d-expired", 5);
        cut(source, "d-expired", 13);
        await().until(() -> node.send("PUT", CONNECTOR + "/resume", null).status() < 300);
    }

    private void assertTheRemedyWorks() throws Exception {
        delete(target, DAMAGED);

        assertThat(create()).contains("copied again from the beginning: d-cut, d-longer, d-replaced, d-shorter");

        awaitCopies(DAMAGED);
        assertThat(target.read("d-expired")).hasSize(12);
        await().untilAsserted(() -> assertThat(warnings()).doesNotContain("d-"));
    }

    private void assertFinishNamesAbortedRecords() throws Exception {
        // A killed worker leaves the same.
        try (var producer = target.producer(Map.of("transactional.id", "killed"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("d-cut", "aborted")).get();
            producer.abortTransaction();
        }
        source.commit("slow", "d-cut", 5);

        assertThat(String.join("\n", LoadedCli.run(mirror("finish", "--quiet-for", "0", "--trust-names"))))
                .contains("slow has yet to pass 1 aborted record in d-cut-0.", "Copied without topic ids: d-old.")
                .doesNotContain("reader has yet");
    }

    /** Leaves the position as a worker without topic ids stores it. */
    private void removeIds(String topic) {
        JsonNode partition = node.get(CONNECTOR + "/offsets").ok().findParents("topic").stream()
                .filter(one -> one.path("topic").asText().equals(topic))
                .findFirst()
                .orElseThrow();
        var body = Map.of("offsets", List.of(Map.of("partition", partition, "offset", Map.of("offset", 9))));
        await().untilAsserted(
                        () -> node.send("PATCH", CONNECTOR + "/offsets", body).ok());
    }

    private String warnings() {
        return node.get("/v1/connectors").ok().findValues("warnings").toString();
    }

    private String refusal(String verb) {
        Command.Result result = LoadedCli.tryRun(mirror(verb, "--quiet-for", "0"));
        assertThat(result.exitCode()).as("%s", result).isEqualTo(1);
        return String.join("\n", result.lines()) + result.errors();
    }

    private Command mirror(String verb, String... options) {
        return ConnectNode.command("mirror", verb, "damaged", "--bootstrap", node.bootstrap())
                .with(options);
    }

    private void awaitCopies(List<String> topics) {
        for (String topic : topics) {
            List<MirrorPeer.Stored> records = source.read(topic);
            await(topic).untilAsserted(() -> assertThat(target.read(topic)).isEqualTo(records));
        }
    }

    private void replace(String topic, int records) throws Exception {
        delete(source, List.of(topic));
        fill(topic, records);
    }

    private void fill(String topic, int records) throws Exception {
        source.create(topic, 1, Map.of());
        write(topic, records);
    }

    private void write(String topic, int records) {
        try (var producer = source.producer(Map.of())) {
            for (int i = 0; i < records; i++) {
                var unused = producer.send(new ProducerRecord<>(topic, i + " of " + records));
            }
        }
    }

    private static void delete(MirrorPeer peer, List<String> topics) throws Exception {
        peer.admin().deleteTopics(topics).all().get();
    }

    private static void cut(MirrorPeer peer, String topic, long offset) throws Exception {
        peer.admin()
                .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }
}
