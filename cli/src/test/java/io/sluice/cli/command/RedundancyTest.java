/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedundancyTest {
    @ParameterizedTest
    @CsvSource({"3, --all", "5, TOPIC"})
    void theAdviceTakesNoReplicaFromAnotherTopic(int replicasOfOther, String which) {
        List<TopicDescription> topics = List.of(topic("a", 1), topic("b", 1), topic("other", replicasOfOther));

        String advice = Redundancy.raising(List.of("a", "b"), topics, 3);

        assertThat(advice).isEqualTo("sluice topics configure " + which + " --replicas 3");
    }

    private static TopicDescription topic(String name, int replicas) {
        List<Node> nodes = IntStream.range(0, replicas)
                .mapToObj(id -> new Node(id, "localhost", 1))
                .toList();
        return new TopicDescription(name, false, List.of(new TopicPartitionInfo(0, nodes.get(0), nodes, nodes)));
    }
}
