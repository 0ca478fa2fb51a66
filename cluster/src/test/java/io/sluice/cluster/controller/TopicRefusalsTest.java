/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which error a client gets where more than one thing is wrong, and what one request may not ask for: as in Kafka. */
class TopicRefusalsTest {
    private final PartitionLimits limits = new PartitionLimits(20_000, 50_000, 6_000);
    private final ControllerCore core =
            new ControllerCore(new ControllerCoreTest.Rules(), limits, () -> new UUID(0, 7));
    private ClusterImage image = ClusterImage.EMPTY;

    @BeforeEach
    void threeBrokersAndATopic() {
        run(new ControllerRequest.Bootstrap("c", 8, List.of(1, 2, 3)));
        assertThat(create(topic("orders", 2, 3, Map.of())).get(0).error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aTopicThatIsThereIsToldBeforeAnythingElse() {
        assertThat(create(topic("orders", 0, 9, Map.of("bad", "1"))))
                .extracting(TopicResult::error)
                .containsExactly(ErrorCode.TOPIC_ALREADY_EXISTS);
    }

    @Test
    void wrongSettingsAreToldBeforeWrongNumbers() {
        assertThat(create(topic("users", 1, 9, Map.of("bad", "1"))))
                .extracting(TopicResult::error)
                .containsExactly(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void tooManyPartitionsInOneRequestMakeNone() {
        // When
        List<TopicResult> refused =
                create(topic("a", 5_000, 1, Map.of()), topic("b", 5_000, 1, Map.of()), topic("c", 1, 1, Map.of()));

        // Then
        assertThat(refused).extracting(TopicResult::error).containsOnly(ErrorCode.POLICY_VIOLATION);
        assertThat(refused.get(0).message()).contains("10001").contains("10000");
        assertThat(image.topics()).containsOnlyKeys("orders");
        assertThat(limits.refused().sum()).isEqualTo(1);
        assertThat(create(topic("a", 5_000, 1, Map.of()), topic("b", 5_000, 1, Map.of())))
                .extracting(TopicResult::error)
                .containsOnly(ErrorCode.NONE);
    }

    @Test
    void aNodeGetsNoMoreReplicasThanItsLimit() {
        List<TopicResult> results = create(
                topic("fits", 5_000, 3, Map.of()), topic("large", 999, 3, Map.of()), topic("small", 998, 3, Map.of()));

        assertThat(results)
                .extracting(TopicResult::error)
                .containsExactly(ErrorCode.NONE, ErrorCode.INVALID_PARTITIONS, ErrorCode.NONE);
        assertThat(results.get(1).message()).contains("at most 6000 replicas (sluice.node.replicas.max)");
        assertThat(grow(List.of(3, 1, 2))).isEqualTo(ErrorCode.INVALID_PARTITIONS);
    }

    @Test
    void newPartitionsHaveAsManyReplicasAsTheTopic() {
        assertThat(grow(List.of(1))).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        assertThat(grow(List.of(3, 1, 2))).isEqualTo(ErrorCode.NONE);
    }

    private ErrorCode grow(List<Integer> replicas) {
        return run(new ControllerRequest.CreatePartitions(
                        List.of(new NewPartitions("orders", 3, List.of(replicas))), false))
                .get(0)
                .error();
    }

    private static NewTopic topic(String name, int partitions, int replicas, Map<String, String> configs) {
        return new NewTopic(name, partitions, (short) replicas, List.of(), configs);
    }

    private List<TopicResult> create(NewTopic... topics) {
        return run(new ControllerRequest.CreateTopics(List.of(topics), false));
    }

    private <R> R run(ControllerRequest<R> request) {
        Decision<R> decision = core.decide(image, request, Placement.brokers(image));
        image = image.with(
                decision.records(), image.offset() + decision.records().size());
        return decision.answer();
    }
}
