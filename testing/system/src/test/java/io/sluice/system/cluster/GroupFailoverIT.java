/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The coordinator of a group with the consumer protocol is killed. */
@Tag("soak")
class GroupFailoverIT {
    private static final String NAME = "orders";
    private static final int MEMBERS = 3;

    @RegisterExtension
    final Clusters clusters = new Clusters();

    private final List<KafkaConsumer<String, String>> consumers = new ArrayList<>();

    @AfterEach
    void closeConsumers() {
        consumers.forEach(KafkaConsumer::close);
    }

    @Test
    void membersKeepTheirEpochsAndPartitions() throws Exception {
        TestCluster cluster = clusters.start(3, builder -> builder.set("offsets.topic.num.partitions", 3));
        try (Admin admin = cluster.admin()) {
            admin.createTopics(List.of(new NewTopic(NAME, MEMBERS, (short) 3)))
                    .all()
                    .get();
            for (int i = 0; i < MEMBERS; i++) {
                consumers.add(new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrap(),
                                "group.id",
                                NAME,
                                "group.protocol",
                                "consumer"),
                        new StringDeserializer(),
                        new StringDeserializer()));
                consumers.get(i).subscribe(List.of(NAME));
            }
            ConsumerGroupDescription before = awaitStable(admin, MEMBERS);

            cluster.node(before.coordinator().id()).kill();

            consumers.forEach(consumer ->
                    consumer.commitSync(Map.of(consumer.assignment().iterator().next(), new OffsetAndMetadata(0))));
            ConsumerGroupDescription after = awaitStable(admin, MEMBERS);
            assertThat(after.coordinator()).isNotEqualTo(before.coordinator());
            assertThat(after.groupEpoch()).isEqualTo(before.groupEpoch());
            assertThat(after.members()).hasSameElementsAs(before.members());
            consumers.remove(0).close();
            assertThat(awaitStable(admin, MEMBERS - 1).groupEpoch())
                    .as("the others follow the new coordinator")
                    .contains(before.groupEpoch().orElseThrow() + 1);
        }
    }

    private ConsumerGroupDescription awaitStable(Admin admin, int members) {
        return await().pollInSameThread()
                .ignoreException(ExecutionException.class)
                .until(
                        () -> {
                            consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(20)));
                            return admin.describeConsumerGroups(List.of(NAME))
                                    .all()
                                    .get()
                                    .get(NAME);
                        },
                        group -> group.groupState() == GroupState.STABLE
                                && group.members().size() == members
                                && consumers.stream()
                                        .noneMatch(consumer ->
                                                consumer.assignment().isEmpty()));
    }
}
