/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static io.sluice.kafka.differential.Topologies.copartition;
import static io.sluice.kafka.differential.Topologies.pair;
import static io.sluice.kafka.differential.Topologies.reads;
import static io.sluice.kafka.differential.Topologies.repartitioned;
import static io.sluice.kafka.differential.Topologies.stateful;
import static io.sluice.kafka.differential.Topologies.topic;
import static io.sluice.kafka.differential.Topologies.topology;

import io.sluice.testing.Seed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;

/** Partition counts, the statuses about topics, and the creation of internal topics. */
final class PlanScenarios {
    private static final int RANDOM_TOPOLOGIES = 30;

    private PlanScenarios() {}

    @Scenario
    static void aSourceAppearsGrowsAndDisappears(Group group) {
        String source = group.own("source");
        Member a = group.member("a", topology(reads(source, "one"))).join().beat();
        group.same("names the topic", a.details().contains(source));
        group.same("interval", a.response.heartbeatIntervalMs());
        group.describe();
        group.createTopics(Map.of(source, 2));
        a.beatUntil(member -> member.statuses().isEmpty()).confirm();
        Group.result(group.admin
                .createPartitions(Map.of(source, NewPartitions.increaseTo(3)))
                .all());
        a.beatUntil(Member::wasSentTasks).confirm();
        var running = a.report();
        Group.result(group.admin.deleteTopics(List.of(source)).all());
        a.beatUntil(Member::wasSentTasks).send(running);
        group.describe();
        group.createTopics(Map.of(source, 1));
        a.beatUntil(member -> member.statuses().isEmpty());
        group.differs(HeartbeatScenarios.NO_SUCH_TASK, "INVALID_REQUEST", "NONE", () -> a.trySend(running));
        group.uncompared(a::confirm).confirm();
    }

    @Scenario
    static void aChangelogIsCreatedAgainButNeverEnlarged(Group group) {
        String source = group.own("source");
        String log = group.own("log");
        group.createTopics(Map.of(source, 1));
        Member a = group.member("a", stateful(source, topic(log, 0))).join();
        group.same("names the topic", a.details().contains(log));
        group.differs(AssignmentScenarios.WAITING, "5000", "500", a.response::heartbeatIntervalMs);
        a.beatUntil(member -> member.statuses().isEmpty()).confirm();
        Group.result(group.admin
                .createPartitions(Map.of(source, NewPartitions.increaseTo(2)))
                .all());
        a.beatUntil(Member::wasSentTasks).confirm();
        group.same("names the topic", a.details().contains(log));
        group.describe();
        group.partitions(log);
        Group.result(group.admin.deleteTopics(List.of(log)).all());
        a.beatUntil(member -> member.statuses().isEmpty()).confirm();
        group.partitions(log);
    }

    @Scenario
    static void settingsOfCreatedTopics(Group parent) {
        for (short replicas = -1; replicas <= 1; replicas++) {
            Group group = parent.another();
            TopicInfo log = topic(group.own("log"), 0)
                    .setReplicationFactor(replicas)
                    .setTopicConfigs(pair("cleanup.policy", "compact"));
            plan(group, stateful("one", log));
            group.same(
                    "settings",
                    group.settings(ConfigResource.Type.TOPIC, log.name()).stream()
                            .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                            .map(entry -> entry.name() + "=" + entry.value())
                            .toList());
        }
    }

    @Scenario
    static void topicsThatCannotBeCreated(Group group) {
        TopicInfo replicated = topic(group.own("x"), 0).setReplicationFactor((short) 77);
        group.member("a", stateful("one", replicated))
                .join()
                .beatUntil(a -> a.details().contains("77"))
                .beat();
        group.describe();
        TopicInfo misspelt = topic(group.own("y"), 0).setTopicConfigs(pair("no.such.key", "1"));
        group.another()
                .member("a", stateful("one", misspelt))
                .join()
                .beatUntil(a -> a.details().contains("no.such.key"))
                .beat();
    }

    @Scenario
    static void theFirstProblemEndsThePlan(Group group) {
        var both = copartition(List.of(0, 1), List.of());
        plan(group.another(), topology(reads("one", "two").setCopartitionGroups(both), reads("missing")));
        plan(group.another(), topology(reads("one", "two").setCopartitionGroups(both)));
        plan(group.another(), topology(reads("other-two", "two").setCopartitionGroups(both)));
        plan(group.another(), stateful("two", topic(group.own("log"), 0), topic("four-log", 0)));
    }

    @Scenario
    static void copartitionedRepartitionTopics(Group parent) {
        for (List<Integer> sources : List.of(List.<Integer>of(), List.of(0))) {
            for (int[] counts : new int[][] {{0, 0}, {1, 0}, {2, 2}, {1, 2}}) {
                Group group = parent.another();
                plan(
                        group,
                        topology(
                                writer("one", group.own("x")),
                                writer("three", group.own("y")),
                                repartitioned(topic(group.own("x"), counts[0]), topic(group.own("y"), counts[1]))
                                        .setSourceTopics(List.of("two"))
                                        .setCopartitionGroups(copartition(sources, List.of(0, 1)))));
            }
        }
    }

    @Scenario
    static void copartitioningDoesNotResizeTopicsDownstream(Group group) {
        plan(
                group,
                topology(
                        writer("three", group.own("x")),
                        writer("one", group.own("y"))
                                .setRepartitionSourceTopics(List.of(topic(group.own("x"), 0)))
                                .setCopartitionGroups(copartition(List.of(0), List.of(0))),
                        repartitioned(topic(group.own("y"), 0))));
    }

    @Scenario
    static void aCycleWithASource(Group group) {
        plan(
                group,
                topology(
                        writer("two", group.own("x")).setRepartitionSourceTopics(List.of(topic(group.own("y"), 0))),
                        repartitioned(topic(group.own("x"), 0)).setRepartitionSinkTopics(List.of(group.own("y")))));
    }

    @Scenario
    static void aTopicWithTwoWriters(Group group) {
        String x = group.own("x");
        Topology topology = topology(writer("one", x), writer("two", x), repartitioned(topic(x, 0)));
        group.uncompared(() -> plan(group, topology));
        group.differs("Several subtopologies write to one repartition topic", "1", "2", () -> group.partitions(x));
    }

    @Scenario
    static void aChangelogOfTwoSubtopologies(Group group) {
        var log = List.of(topic(group.own("log"), 0));
        plan(
                group,
                topology(reads("one").setStateChangelogTopics(log), reads("two").setStateChangelogTopics(log)));
    }

    @Scenario
    static void aWriterThatPrecedesItsUpstream(Group group) {
        String x = group.own("x");
        String y = group.own("y");
        Topology topology = topology(
                writer("one", y).setRepartitionSourceTopics(List.of(topic(x, 0))),
                writer("two", x),
                repartitioned(topic(y, 0)));
        group.uncompared(() -> plan(group, topology));
        group.differs("A subtopology comes before the one that feeds it", "1", "2", () -> group.partitions(y));
    }

    @Scenario
    static void aRepartitionTopicThatAClassicClientHasCreated(Group group) {
        Topology topology = topology(
                writer("two", "other-two"),
                writer("one", "one-log").setRepartitionSourceTopics(List.of(topic("other-two", 0))),
                repartitioned(topic("one-log", 0)));
        group.differs(
                "A repartition topic exists, and its count ignores a repartitioned input",
                "[INCORRECTLY_PARTITIONED_TOPICS]",
                "[]",
                () -> plan(group, topology));
    }

    @Scenario
    static void aFixedTopicOutsideTheCopartitionGroup(Group group) {
        String x = group.own("x");
        String y = group.own("y");
        String fixed = group.own("fixed");
        Topology topology = topology(
                writer("two", x, y, fixed),
                repartitioned(topic(x, 0), topic(y, 0)).setCopartitionGroups(copartition(List.of(), List.of(0, 1))),
                repartitioned(topic(fixed, 1)));
        group.uncompared(() -> plan(group, topology));
        group.differs(
                "Repartition topics are joined, and an unrelated one has a fixed count",
                "1",
                "2",
                () -> group.partitions(x));
    }

    @Scenario
    static void aSourceThatIsItsOwnChangelog(Group group) {
        plan(group.another(), stateful("two", topic("two", 0)));
        plan(group.another(), stateful("missing", topic("missing", 0)));
        Topology wider = topology(reads("two", "three").setStateChangelogTopics(List.of(topic("two", 0))));
        group.differs(
                "A source is also a changelog, and another input is larger",
                "[INCORRECTLY_PARTITIONED_TOPICS]",
                "[]",
                () -> plan(group, wider));
    }

    @Scenario
    static void randomTopologies(Group parent) {
        var random = new Random(Seed.get());
        List<Runnable> comparisons = new ArrayList<>();
        for (int i = 0; i < RANDOM_TOPOLOGIES; i++) {
            Group group = parent.another();
            Topology topology = randomTopology(group, random);
            Member member = group.member("a", topology).join();
            comparisons.add(() -> comparePlan(member));
        }
        comparisons.forEach(Runnable::run);
    }

    /** Avoids the known differences: one writer for each topic, upstream first, and no fixed count beside a join without sources. */
    private static Topology randomTopology(Group group, Random random) {
        List<String> unread = new ArrayList<>(List.of("one", "two", "other-two", "three", "one-log", "two-log"));
        Collections.shuffle(unread, random);
        boolean hasFixedCounts = random.nextBoolean();
        Subtopology[] parts = new Subtopology[2 + random.nextInt(3)];
        for (int i = 0; i < parts.length; i++) {
            Subtopology part = new Subtopology();
            parts[i] = part;
            int sources = Math.min(unread.size(), i == 0 ? 1 + random.nextInt(2) : random.nextInt(2));
            for (int n = 0; n < sources; n++) {
                part.sourceTopics().add(unread.remove(0));
            }
            int repartitions = i == 0 ? 0 : 1 + random.nextInt(2);
            for (int n = 0; n < repartitions; n++) {
                String name = group.own("repartition-" + i + "-" + n);
                parts[random.nextInt(i)].repartitionSinkTopics().add(name);
                part.repartitionSourceTopics().add(topic(name, hasFixedCounts ? random.nextInt(3) : 0));
            }
            if (random.nextInt(3) == 0) {
                part.stateChangelogTopics().add(topic(group.own("log-" + i), 0));
            }
            if (random.nextBoolean() && (sources > 0 || !hasFixedCounts)) {
                part.setCopartitionGroups(copartition(
                        IntStream.range(0, sources).boxed().toList(),
                        IntStream.range(0, repartitions).boxed().toList()));
            }
        }
        return topology(parts);
    }

    private static Subtopology writer(String source, String... sinks) {
        return reads(source).setRepartitionSinkTopics(List.of(sinks));
    }

    private static List<Status> plan(Group group, Topology topology) {
        return comparePlan(group.member("a", topology).join());
    }

    /** Leaves out the epoch, which depends on whether the coordinator sees the new topics together or one by one. */
    private static List<Status> comparePlan(Member member) {
        Group group = member.group;
        member.beatUntil(waiting -> !waiting.statuses().contains(Status.MISSING_INTERNAL_TOPICS));
        group.same("tasks", Member.names(member.active));
        group.state();
        for (var part : group.same("plan", group.description().topology()).subtopologies()) {
            part.repartitionSourceTopics().forEach(topic -> group.partitions(topic.name()));
            part.stateChangelogTopics().forEach(topic -> group.partitions(topic.name()));
        }
        return group.same("statuses", member.statuses());
    }
}
