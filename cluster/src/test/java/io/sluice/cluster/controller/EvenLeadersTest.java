/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.leadership.Successors;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each broker leads the same share of a topic, also where the number of groups is no multiple of the number of brokers. */
class EvenLeadersTest {
    private static final int GROUPS = 64;

    private List<Integer> brokers;
    private ControllerCore core;
    private ClusterImage image;

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 7})
    void whateverGroupATopicStartsIn(int count) {
        for (int start = 0; start < GROUPS; start++) {
            // Given
            cluster(count, new UUID(0, start));

            // When
            create(count);

            // Then
            assertThat(ledByEach()).as("start %d", start).hasSize(count).containsOnly(1L);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 7})
    void whenATopicGrowsBeyondTheNumberOfGroups(int count) {
        for (int start = 0; start < GROUPS; start++) {
            // Given
            cluster(count, new UUID(0, start));
            create(1);

            // When
            run(new ControllerRequest.CreatePartitions(List.of(new NewPartitions("t", 40 * count, List.of())), false));

            // Then
            assertThat(ledByEach()).as("start %d", start).hasSize(count).containsOnly(40L);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 2", "3, 3", "4, 2", "5, 2", "5, 3"})
    void whenABrokerIsAway(int count, short replicas) {
        for (int start = 0; start < GROUPS; start++) {
            // Given
            cluster(count, new UUID(0, start));
            NewTopic wanted = new NewTopic("t", 2 * count * (count - 1), replicas, List.of(), Map.of());
            run(new ControllerRequest.CreateTopics(List.of(wanted), false));
            TopicInfo topic = image.topic("t").orElseThrow();

            // When
            Successors successors = new Successors(broker -> broker != 1);
            Map<Integer, Long> taken = topic.partitions().stream()
                    .filter(partition -> partition.replicas().get(0) == 1)
                    .collect(groupingBy(
                            partition ->
                                    successors.of(image, topic.id(), partition).orElseThrow(),
                            counting()));

            // Then
            assertThat(taken.values()).as("start %d", start).hasSize(count - 1).containsOnly(2L);
        }
    }

    /** @param topicId its hash code selects the group of the first partition */
    private void cluster(int count, UUID topicId) {
        brokers = IntStream.rangeClosed(1, count).boxed().toList();
        core = new ControllerCore(new ControllerCoreTest.Rules(), new PartitionLimits(1_000, 2_000, 0), () -> topicId);
        image = ClusterImage.EMPTY;
        run(new ControllerRequest.Bootstrap("c", GROUPS, brokers));
    }

    private void create(int partitions) {
        NewTopic topic = new NewTopic("t", partitions, (short) 1, List.of(), Map.of());
        run(new ControllerRequest.CreateTopics(List.of(topic), false));
    }

    private List<Long> ledByEach() {
        return List.copyOf(image.topic("t").orElseThrow().partitions().stream()
                .collect(groupingBy(partition -> partition.replicas().get(0), counting()))
                .values());
    }

    private <R> void run(ControllerRequest<R> request) {
        Decision<R> decision = core.decide(image, request, Set.copyOf(brokers));
        image = image.with(
                decision.records(), image.offset() + decision.records().size());
    }
}
