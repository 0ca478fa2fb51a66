/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Command;
import io.sluice.system.clients.Daemon;
import io.sluice.system.clients.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs every action and option of {@code kafka-streams-groups} on the groups of real applications. */
@Tag("clients")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StreamsToolIT {
    private static final String RESET = "--reset-offsets --group stopped ";

    private static StreamsBroker broker;
    private static Daemon tool;
    private static Counter running;
    private static Counter stopped;
    private static Instance instance;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Path classes = Path.of(ToolProcess.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String classPath = Installed.folder("kafka-tools-4.3.1") + "/*:" + classes;
        tool = new Daemon(
                "streams-groups", Command.java("kafka-tools-4.3.1", "-cp", classPath, ToolProcess.class.getName()));
        broker = new StreamsBroker(folder);
        running = new Counter(broker, "running").withInput();
        instance = running.start(Map.of("client.id", "counter"));
        stopped = runAndStop("stopped");
        running.awaitCounts(instance);
        broker.awaitGroup(running.id, GroupType.STREAMS, GroupState.STABLE);
        commit("classic", 1);
    }

    @BeforeEach
    void theStoppedGroupIsAtOffset6() {
        commit(stopped.id, 6);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable started : new AutoCloseable[] {instance, tool, broker}) {
            if (started != null) {
                started.close();
            }
        }
    }

    @Test
    void onlyStreamsGroupsAreListed() throws IOException {
        assertThat(run("--list --timeout 90000")).containsExactlyInAnyOrder("running", "stopped");
        assertThat(rows("--list --state")).containsExactlyInAnyOrder("running Stable", "stopped Empty");
        assertThat(rows("--list --state Empty,NotReady,Assigning,Reconciling,Dead"))
                .containsExactly("stopped Empty");
    }

    @Test
    void aUserSeesOnlyWhatTheRightsAllow() throws IOException {
        broker.allow(ResourceType.GROUP, running.id, AclOperation.DESCRIBE);
        String login = "--bootstrap-server " + broker.login().get("bootstrap.servers") + " --command-config "
                + broker.save(broker.login());

        assertThat(tool.ask(login + " --list")).isEqualTo("0\trunning");
        assertThat(tool.ask(login + " --describe --group stopped")).contains("GroupAuthorizationException");
        assertThat(tool.ask(login + " --describe --group running"))
                .contains("TopicAuthorizationException")
                .doesNotContain(running.input);
    }

    @Test
    void statesAreDescribed() throws IOException {
        String coordinator = broker.bootstrap() + " (1)";
        int epoch = broker.describe(running.id).groupEpoch();

        assertThat(run("--describe --all-groups --state"))
                .contains("running " + coordinator + " Stable 1", "stopped " + coordinator + " Empty 0");
        assertThat(rows("--describe --group running --state --verbose"))
                .containsExactly("running %s Stable %d %d 1".formatted(coordinator, epoch, epoch));
    }

    @Test
    void membersAreDescribed() throws IOException {
        String tasks = "ACTIVE: 0:[0,1,2,3]; 1:[0,1,2,3];";

        assertThat(rows("--describe --group running --members"))
                .singleElement()
                .asString()
                .endsWith("counter-StreamThread-1-consumer " + tasks);
        assertThat(rows("--describe --group running --members --verbose"))
                .singleElement()
                .asString()
                .matches("running (\\d+) 0 \\S+ streams \\1 [0-9a-f-]{36} .*")
                .endsWith(tasks + " TARGET-" + tasks);
    }

    @Test
    void offsetsAreDescribed() throws IOException {
        assertThat(rows("--describe --group running"))
                .hasSize(8)
                .containsAll(eachPartition("running words-of-running # 0"))
                .containsAll(eachPartition("running running-words-repartition # 0"));
        assertThat(rows("--describe --group running --offsets --verbose"))
                .filteredOn(row -> row.matches("running words-of-running \\d 10 \\S+ 10 0"))
                .hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({"classic", "unknown"})
    void otherGroupsAreNotFound(String group) throws IOException {
        assertThat(tool.ask("--bootstrap-server " + broker.bootstrap() + " --describe --group " + group))
                .startsWith("1\t")
                .contains("GroupIdNotFoundException");
    }

    @ParameterizedTest
    @CsvSource({
        "--to-earliest, 0",
        "--to-latest, 10",
        "--to-current, 6",
        "--to-offset 3, 3",
        "--shift-by -2, 4",
        "--to-datetime 1970-01-01T00:00:06.500Z, 7",
        "--by-duration PT1H, 10"
    })
    void offsetsAreReset(String option, long offset) throws IOException {
        List<String> rows = rows(RESET + "--all-input-topics --execute " + option);

        assertThat(rows).containsAll(eachPartition("stopped words-of-stopped # " + offset));
        assertThat(offsets(stopped)).containsExactly(offset, offset, offset, offset);
    }

    @Test
    void aPlanIsExportedAndAppliedLater(@TempDir Path folder) throws IOException {
        List<String> plan = run(RESET + "--input-topic words-of-stopped:1,2 --to-offset 2 --dry-run --export");
        assertThat(offsets(stopped)).containsOnly(6L);

        run(RESET + "--execute --from-file " + Files.write(folder.resolve("plan.csv"), plan));

        assertThat(offsets(stopped)).containsExactly(6L, 2L, 2L, 6L);
    }

    @Test
    void aResetOfAllGroupsSkipsTheOneThatRuns() throws IOException {
        List<String> lines = run("--reset-offsets --all-groups --all-input-topics --to-earliest --execute");

        assertThat(lines.get(0)).contains("'running' is inactive, but the current state is Stable");
        assertThat(offsets(running)).containsOnly(10L);
        assertThat(offsets(stopped)).containsOnly(0L);
    }

    @ParameterizedTest
    @CsvSource({"--input-topic words-of-stopped:0, 3", "--input-topic words-of-stopped, 0", "--all-input-topics, 0"})
    void offsetsAreDeleted(String option, int left) throws IOException {
        List<String> lines = run("--delete-offsets --group stopped " + option);

        assertThat(lines).contains("words-of-stopped 0 Successful");
        assertThat(offsets(stopped)).hasSize(left);
    }

    @ParameterizedTest
    @CsvSource({"words-of-running", "running-words-repartition"})
    void theOffsetsOfARunningApplicationStay(String topic) throws IOException {
        List<String> lines = run("--delete-offsets --group running --input-topic " + topic);

        assertThat(lines)
                .filteredOn(line -> line.contains("GroupSubscribedToTopicException"))
                .hasSize(4);
        assertThat(broker.offsets(running.id, topic)).hasSize(4);
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void anApplicationCountsAnewAfterAResetWithItsInternalTopics() throws IOException {
        run(RESET + "--all-input-topics --to-earliest --execute --delete-all-internal-topics");

        await().untilAsserted(() -> {
            assertThat(broker.internalTopics(stopped.id)).isEmpty();
            assertThat(broker.offsets(stopped.id, stopped.repartition)).isEmpty();
        });
        stopped.run(Map.of());
        broker.awaitGroup(stopped.id, GroupType.STREAMS, GroupState.EMPTY);
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void oneInternalTopicIsDeleted() throws IOException {
        run(RESET + "--all-input-topics --to-current --execute --delete-internal-topic " + stopped.repartition);

        await().untilAsserted(
                        () -> assertThat(broker.internalTopics(stopped.id)).containsExactly(stopped.changelog));
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void aDeletedGroupLeavesItsTopics() throws IOException {
        List<String> lines = run("--delete --group stopped");

        assertThat(lines).containsExactly("Deletion of requested streams groups ('stopped') was successful.");
        assertThat(offsets(stopped)).isEmpty();
        assertThat(broker.internalTopics(stopped.id)).contains(stopped.changelog);
    }

    @Test
    @Order(Order.DEFAULT + 4)
    void allEmptyGroupsAreDeletedWithTheirTopics() throws Exception {
        Counter retired = runAndStop("retired");

        List<String> lines = run("--delete --all-groups --delete-all-internal-topics");

        assertThat(lines).anyMatch(line -> line.endsWith("'running' is not EMPTY."));
        assertThat(run("--list")).containsExactly("running");
        await().untilAsserted(
                        () -> assertThat(broker.internalTopics(retired.id)).isEmpty());
        assertThat(broker.internalTopics(running.id)).hasSize(2);
    }

    private static Counter runAndStop(String id) throws Exception {
        Counter counter = new Counter(broker, id).withInput();
        counter.run(Map.of());
        broker.awaitGroup(id, GroupType.STREAMS, GroupState.EMPTY);
        return counter;
    }

    private static void commit(String group, long offset) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int partition = 0; partition < Counter.PARTITIONS; partition++) {
            offsets.put(new TopicPartition(stopped.input, partition), new OffsetAndMetadata(offset));
        }
        StreamsBroker.get(broker.admin.alterConsumerGroupOffsets(group, offsets).all());
    }

    private static Collection<Long> offsets(Counter counter) {
        return new TreeMap<>(broker.offsets(counter.id, counter.input)).values();
    }

    private static List<String> eachPartition(String row) {
        return IntStream.range(0, Counter.PARTITIONS)
                .mapToObj(partition -> row.replace("#", Integer.toString(partition)))
                .toList();
    }

    /** The lines of a table without its heading. */
    private static List<String> rows(String options) throws IOException {
        return run(options).stream().skip(1).toList();
    }

    private static List<String> run(String options) throws IOException {
        List<String> answer = List.of(tool.ask("--bootstrap-server " + broker.bootstrap() + " " + options)
                .split("\t", -1));
        assertThat(answer).as("exit code and output of %s", options).startsWith("0");
        return answer.subList(1, answer.size());
    }
}
