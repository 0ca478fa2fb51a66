/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.config.CatalogConfigRules;
import io.sluice.cluster.config.ConfigResolver;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.Controller.ReassignmentChange;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ResolvedConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The controller with the real settings, while nodes come and go. */
class DefaultReplicasTest {
    private static final String OFFSETS = InternalTopic.CONSUMER_OFFSETS.topic();
    private static final String FACTOR = "default.replication.factor";
    private static final String MIN_INSYNC = "min.insync.replicas";

    private final Set<Integer> live = new TreeSet<>();
    private BrokerSettings settings = BrokerSettings.parse(Map.of("offsets.topic.num.partitions", "2"));
    private ClusterImage image = ClusterImage.EMPTY;
    private long ids = 100;

    @Test
    void onlyATopicWithoutAChosenNumberGainsReplicas() {
        // Given
        found(1);
        create("follows", -1);
        create("given", 1);
        create("reassigned", -1);
        reassign("reassigned", List.of(1));
        run(new ControllerRequest.AlterConfigs(
                List.of(new ConfigChange(ResourceType.TOPIC, "follows", true, List.of())), false));
        settings = BrokerSettings.parse(Map.of(FACTOR, "1"));
        create("set", -1);

        // When, then
        for (int node = 2; node <= 4; node++) {
            join(node);
            assertThat(replicas("follows")).containsOnly(Math.min(node, 3));
        }
        assertThat(List.of("given", "reassigned", "set"))
                .allSatisfy(name -> assertThat(replicas(name)).containsOnly(1));
        assertThat(image.isRebalancing()).isFalse();
    }

    @Test
    void foundersThatAreDownOrHaveNotRegisteredGetTheirReplicas() {
        run(new ControllerRequest.Bootstrap("c", 64, List.of(1, 2, 3)));
        join(1);
        join(2);

        create("orders", -1);

        assertThat(replicas("orders")).containsOnly(3);
    }

    @Test
    void addedPartitionsDoNotWaitForTheOthersToGainReplicas() {
        found(1);
        create("orders", -1);
        register(2);
        register(3);

        run(new ControllerRequest.CreatePartitions(List.of(new NewPartitions("orders", 3, List.of())), false));

        assertThat(replicas("orders")).containsExactly(1, 1, 3);
    }

    @Test
    void aDrainLowersTheNumberUntilItIsUndone() {
        // Given
        found(1, 2, 3);
        create("orders", -1);
        run(new ControllerRequest.CreateInternalTopic(OFFSETS));

        // When, then
        drain(3, true);
        assertThat(replicas("orders")).containsOnly(2);
        assertThat(replicas(OFFSETS)).containsOnly(2);
        assertThat(topic("orders").partitions()).noneMatch(partition -> partition.isOn(3));

        drain(3, false);
        assertThat(replicas("orders")).containsOnly(3);
        assertThat(replicas(OFFSETS)).containsOnly(3);
    }

    @Test
    void aDrainWaitsForANodeThatIsDownInsteadOfLoweringTheNumber() {
        found(1, 2, 3);
        create("orders", -1);
        register(4);
        live.remove(4);

        drain(3, true);

        assertThat(replicas("orders")).containsOnly(3);
    }

    @Test
    void theRemovalOfALostNodeIsNoChoice() {
        // Given
        found(1, 2, 3);
        create("orders", -1);
        create("lowered", -1);
        reassign("lowered", List.of(1, 2));
        live.remove(3);
        reassign("orders", List.of(1, 2));
        assertThat(run(new ControllerRequest.UnregisterBroker(3)).error()).isEqualTo(ErrorCode.NONE);

        // When
        join(4);

        // Then
        assertThat(replicas("orders")).containsOnly(3);
        assertThat(replicas("lowered")).containsOnly(2);
    }

    @Test
    void theDescribedDefaultsAreThoseInForceAndCanBeWrittenBack() {
        found(1);
        ConfigResolver resolver = new ConfigResolver(settings);
        assertThat(values(resolver.broker(image))).containsExactly("1", "1");
        assertThat(BalancingTest.set(this::run, "1", FACTOR, "1").error()).isEqualTo(ErrorCode.NONE);

        join(2);
        join(3);

        assertThat(values(resolver.broker(image))).containsExactly("3", "2");
        assertThat(values(resolver.topic(image, Map.of(), 2))).containsExactly("1");
        assertThat(values(resolver.topic(image, Map.of(), 3))).containsExactly("2");
        assertThat(values(resolver.topic(image, Map.of(MIN_INSYNC, "1"), 3))).containsExactly("1");
    }

    private static List<String> values(List<ResolvedConfig> configs) {
        return configs.stream()
                .filter(one -> Set.of(FACTOR, MIN_INSYNC).contains(one.key().name()))
                .map(ResolvedConfig::value)
                .toList();
    }

    private void found(Integer... voters) {
        run(new ControllerRequest.Bootstrap("c", 64, List.of(voters)));
        List.of(voters).forEach(this::register);
    }

    private void register(int node) {
        run(new ControllerRequest.RegisterBroker(node, "h", 9092, null, new UUID(0, node), MetadataLevels.KNOWN));
        live.add(node);
    }

    private void join(int node) {
        register(node);
        settle();
    }

    private void drain(int node, boolean drains) {
        BalancingTest.set(this::run, Integer.toString(node), MetadataImage.DRAIN, Boolean.toString(drains));
        settle();
    }

    private void create(String name, int replicas) {
        run(new ControllerRequest.CreateTopics(
                List.of(new NewTopic(name, 2, (short) replicas, List.of(), Map.of())), false));
    }

    private void reassign(String name, List<Integer> to) {
        run(new ControllerRequest.AlterReassignments(
                List.of(new ReassignmentChange(name, 0, to), new ReassignmentChange(name, 1, to)), true));
        settle();
    }

    /** Plays the leaders, whose running replicas catch up at once, until nothing changes. */
    private void settle() {
        for (long before = -1; before != image.offset(); ) {
            before = image.offset();
            run(new ControllerRequest.ContinueBalancing(List.copyOf(live)));
            List<ControllerRequest.ReplicaReport> reports = new ArrayList<>();
            for (TopicInfo topic : image.topics().values()) {
                for (PartitionInfo one : topic.partitions()) {
                    reports.add(new ControllerRequest.ReplicaReport(
                            topic.id(), one.partition(), one.version(), List.copyOf(live)));
                }
            }
            run(new ControllerRequest.ReportReplicas(reports));
        }
    }

    private TopicInfo topic(String name) {
        return image.topic(name).orElseThrow();
    }

    private List<Integer> replicas(String name) {
        return topic(name).partitions().stream()
                .map(partition -> partition.replicas().size())
                .toList();
    }

    private <R> R run(ControllerRequest<R> request) {
        ConfigRules rules = new CatalogConfigRules(settings, InternalTopics.with(List.of()), Map.of());
        Decision<R> decision = new ControllerCore(rules, new PartitionLimits(1_000, 2_000, 0), () -> new UUID(0, ids++))
                .decide(image, request, live);
        image = image.with(
                decision.records(), image.offset() + decision.records().size());
        return decision.answer();
    }
}
