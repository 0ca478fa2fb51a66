/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.Broker;
import io.sluice.system.broker.SluiceProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recent librdkafka, run by kcat, and Kafka's tools in a group with {@code group.protocol=consumer}. */
@Tag("clients")
class ConsumerProtocolClientsIT {
    private static final String GROUP = "migrating";
    private static final String TOPIC = "migrating-orders";
    private static final int PARTITIONS = 4;

    private Broker broker;
    private Admin admin;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        broker = Broker.any(SluiceProcess.in(data)
                .set("group.consumer.min.heartbeat.interval.ms", 1_000)
                .set("group.consumer.heartbeat.interval.ms", 1_000));
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
        admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                .all()
                .get();
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
    }

    @Test
    void librdkafkaJoinsARunningClassicGroupWithARegularExpression() throws Exception {
        try (Daemon classic = new Daemon(
                "kcat-classic",
                consumer()
                        .with(
                                "-X",
                                "partition.assignment.strategy=cooperative-sticky",
                                "-X",
                                "heartbeat.interval.ms=200",
                                TOPIC))) {
            awaitBalance(classic, GroupType.CLASSIC, 1);

            try (Daemon recent = new Daemon(
                    "kcat-consumer",
                    consumer()
                            .with("-X", "group.protocol=consumer", "^migrating-.*")
                            .withEnvironment(
                                    "LD_LIBRARY_PATH",
                                    Installed.folder("confluent-kafka-2.14")
                                            .resolve("lib")
                                            .toString()))) {
                awaitBalance(recent, GroupType.CONSUMER, 2);
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    Command.of("kcat", "-P", "-b", broker.bootstrap(), "-t", TOPIC, "-p", Integer.toString(partition))
                            .run(partition + "\n");
                }

                recent.awaiting("records and commits").untilAsserted(() -> {
                    assertThat(recent.output().lines()).hasSize(2);
                    assertThat((recent.output() + classic.output()).lines())
                            .containsExactlyInAnyOrder("0", "1", "2", "3");
                    assertThat(admin.listConsumerGroupOffsets(GROUP)
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                            .hasSize(PARTITIONS);
                });
                assertThat(Command.kafkaTool("consumer.group.ConsumerGroupCommand", broker.bootstrap())
                                .with("--describe", "--group", GROUP, "--state", "--verbose")
                                .tryRun("")
                                .text())
                        .containsPattern("uniform +Stable +(\\d+) +\\1 +2");
            }
        }
    }

    private Command consumer() {
        return Command.of("kcat", "-u", "-b", broker.bootstrap(), "-G", GROUP, "-X", "auto.offset.reset=earliest");
    }

    private void awaitBalance(Daemon newest, GroupType type, int members) {
        newest.awaiting("a balanced group")
                .ignoreException(ExecutionException.class)
                .untilAsserted(() -> {
                    var group = admin.describeConsumerGroups(List.of(GROUP))
                            .all()
                            .get()
                            .get(GROUP);
                    assertThat(group.type()).isEqualTo(type);
                    assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
                    assertThat(group.members())
                            .hasSize(members)
                            .allMatch(member ->
                                    member.assignment().topicPartitions().size() == PARTITIONS / members);
                });
    }
}
