/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import static io.sluice.actors.group.streams.Topologies.plan;
import static io.sluice.actors.group.streams.Topologies.topology;
import static io.sluice.actors.group.streams.Topologies.withChangelog;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.Status.Code;
import io.sluice.actors.group.streams.TaskTopics;
import io.sluice.actors.group.streams.Topologies;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopologyPlanTest {
    private static final Map<String, Integer> SOURCES = Map.of("two", 2, "five", 5);

    private static Map<String, Integer> toCreate(TopologyPlan plan) {
        Map<String, Integer> counts = new TreeMap<>();
        plan.missingTopics().forEach(topic -> counts.put(topic.name(), topic.partitions()));
        return counts;
    }

    private static void assertNotReady(TopologyPlan plan, Code code, String detail) {
        assertThat(plan.status().map(Status::code)).contains(code);
        assertThat(plan.status().orElseThrow().detail()).contains(detail).hasSizeLessThan(3_000);
        assertThat(plan.isReady()).isFalse();
        assertThat(plan.taskTopics()).isEmpty();
        assertThat(plan.missingTopics().isEmpty()).isEqualTo(code != Code.MISSING_INTERNAL_TOPICS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "two five >r;<r +log               | {log=5, r=5}",
                "five >r;<r:3 >s;<s                | {r=3, s=3}",
                "five >r;two <r two=r >s +log;<s   | {log=2, r=2, s=5}",
                "two >r;five >s;<r <s r=s          | {r=5, s=5}",
                "two >r;five >s;<r:3 <s <t:9 r=s   | {r=3, s=3, t=9}",
                "two <r >s two=r;five <s >r five=s | {r=2, s=5}",
                "two five +two +log                | {log=5}"
            })
    void missingInternalTopicsGetTheirCounts(String text, String counts) {
        TopologyPlan plan = plan(topology(text.split(";", -1)), SOURCES);

        assertThat(toCreate(plan)).hasToString(counts);
        assertNotReady(plan, Code.MISSING_INTERNAL_TOPICS, "Internal topics are missing");
    }

    @ParameterizedTest
    @CsvSource({
        "two five two=five +log, two and five",
        "two <r:3 two=r, two and r",
        "<r:3 <s:4 r=s, r and s",
        "two five <r >r two=r five=r, two and r",
        "two +five +log, five has 5 partitions",
        "five >two;<two, two has 2 partitions"
    })
    void countsThatDoNotFitAreReported(String text, String detail) {
        assertNotReady(plan(topology(text.split(";", -1)), SOURCES), Code.INCORRECTLY_PARTITIONED_TOPICS, detail);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true", "5, true", "6, false"})
    void aTopicKeepsAnyCountThatAClassicClientMayHaveGivenIt(int count, boolean ready) {
        Topology topology = topology("five >r", "one two <r two=r >s", "<s +log");

        TopologyPlan plan = plan(topology, Map.of("one", 1, "two", 2, "five", 5, "r", 2, "s", count, "log", count));

        assertThat(plan.isReady()).isEqualTo(ready);
    }

    @Test
    void aMissingSourceComesFirstAndStillHasItsReader() {
        Topology topology = topology("two five two=five >r", "gone <r +log");

        TopologyPlan plan = plan(topology, SOURCES);

        assertNotReady(plan, Code.MISSING_SOURCE_TOPICS, "Source topics gone are missing.");
        assertThat(plan.topology()).isEqualTo(topology);
        assertThat(plan.inputs()).containsExactlyInAnyOrder("two", "five", "gone", "r");
        assertThat(plan.readersOf("gone")).containsExactly(TaskTopics.active("1"));
        assertThat(plan.readersOf("log")).isEmpty();
    }

    @Test
    void aMissingTopicKeepsItsSettings() {
        Map<String, String> configs = Map.of("cleanup.policy", "compact");

        TopologyPlan plan = plan(withChangelog(new InternalTopic("log", 0, (short) 3, configs)), Map.of("a", 4));

        assertThat(plan.missingTopics()).containsExactly(new InternalTopic("log", 4, (short) 3, configs));
    }

    @Test
    void onlyASubtopologyWithAChangelogHasStandbys() {
        TopologyPlan plan = plan(topology("a >r", "b <r +log"), Map.of("a", 2, "b", 3, "r", 2, "log", 3));

        assertThat(plan.status()).isEmpty();
        assertThat(plan.topology()).isEqualTo(topology("a >r", "b <r:2 +log:3"));
        assertThat(plan.taskTopics().values())
                .containsExactlyInAnyOrder(
                        new Topic(TaskTopics.active("0"), "0", 2),
                        new Topic(TaskTopics.active("1"), "1", 3),
                        new Topic(TaskTopics.standby("1"), "1", 3));
    }

    @Test
    void theHashFollowsIdsCountsAndReadiness() {
        Topology topology = topology("two five");
        long hash = plan(topology, SOURCES).hash();

        assertThat(plan(topology, Map.of("two", 2, "five", 5, "other", 1)).hash())
                .isEqualTo(hash);
        assertThat(hash)
                .isNotIn(
                        plan(topology, Map.of("two", 3, "five", 5)).hash(),
                        TopologyPlan.of(topology, new Topologies.Cluster(SOURCES, 1), 5)
                                .hash(),
                        TopologyPlan.of(topology, new Topologies.Cluster(SOURCES, 0), 4)
                                .hash());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "two;<r:99999",
                "<r:2147483647 >s +log;<s",
                "gone <r:100001",
                "<r:40000 <s:40000 <t:40000;<r <s <t"
            })
    void tooManyTasksNameTheSetting(String text) {
        TopologyPlan plan = plan(topology(text.split(";", -1)), SOURCES);

        assertThat(plan.hasTooManyTasks()).isTrue();
        assertNotReady(plan, Code.INCORRECTLY_PARTITIONED_TOPICS, "sluice.group.streams.tasks.max");
    }

    @Test
    void theLimitItselfIsAllowed() {
        assertThat(plan(topology("a b"), Map.of("a", Topologies.MAX_TASKS, "b", Topologies.MAX_TASKS))
                        .isReady())
                .isTrue();
    }

    @Test
    void aLongCycleInReverseOrderIsSized() {
        int length = 20_000;
        String[] texts = IntStream.range(0, length)
                .mapToObj(i -> "<r" + (i + 1) % length + " >r" + i)
                .toArray(String[]::new);
        texts[length - 1] += " two";

        TopologyPlan plan = plan(topology(texts), SOURCES);

        assertThat(plan.missingTopics()).hasSize(length).allMatch(topic -> topic.partitions() == 2);
        assertNotReady(plan, Code.MISSING_INTERNAL_TOPICS, "and 19990 more");
    }

    @Test
    void manyMissingSourcesGiveAShortStatus() {
        Topology topology = topology(
                IntStream.range(0, 1_000).mapToObj(i -> "x".repeat(246) + i).toArray(String[]::new));

        assertNotReady(plan(topology, SOURCES), Code.MISSING_SOURCE_TOPICS, "and 990 more");
    }

    @Property(tries = 300)
    void aTopicGetsTheLargestCountUpstreamAndKeepsItWhileOthersAreCreated(@ForAll long seed) {
        Random random = new Random(seed);
        int size = 1 + random.nextInt(8);
        int[] writers = random.ints(size, 0, size).toArray();
        Map<String, Integer> topics = new HashMap<>();
        String[] texts =
                IntStream.range(0, size).mapToObj(i -> "s" + i + " <r" + i).toArray(String[]::new);
        for (int i = 0; i < size; i++) {
            topics.put("s" + i, 1 + random.nextInt(20));
            texts[writers[i]] += " >r" + i;
        }
        Map<String, Integer> expected = new HashMap<>();
        for (int i = 0; i < size; i++) {
            int largest = IntStream.iterate(writers[i], at -> writers[at])
                    .limit(size)
                    .map(at -> topics.get("s" + at))
                    .max()
                    .orElseThrow();
            (random.nextBoolean() ? topics : expected).put("r" + i, largest);
        }

        TopologyPlan plan = plan(topology(texts), topics);

        assertThat(toCreate(plan)).isEqualTo(expected);
        assertThat(plan.isReady()).isEqualTo(expected.isEmpty());
    }
}
