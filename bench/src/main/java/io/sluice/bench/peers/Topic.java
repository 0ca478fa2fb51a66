/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import io.sluice.bench.load.TopicTool;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** A new topic with a replica on each node, whose partitions all serve. Closing deletes it. */
record Topic(Admin admin, String name, List<TopicPartition> partitions) implements AutoCloseable {
    static Topic create(Server server, int count) throws InterruptedException, ExecutionException {
        Admin admin = Admin.create(server.client(Map.of("retry.backoff.ms", 20)));
        String name = "load-" + System.nanoTime();
        admin.createTopics(
                        List.of(new NewTopic(name, count, (short) server.nodes().size())))
                .all()
                .get();
        TopicTool.awaitLeaders(admin, name, count);
        List<TopicPartition> partitions = IntStream.range(0, count)
                .mapToObj(index -> new TopicPartition(name, index))
                .toList();
        admin.listOffsets(partitions.stream()
                        .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest())))
                .all()
                .get();
        return new Topic(admin, name, partitions);
    }

    /** The port of each partition's leader. */
    List<Integer> ports() throws InterruptedException, ExecutionException {
        return admin.describeTopics(List.of(name)).allTopicNames().get().get(name).partitions().stream()
                .map(partition -> partition.leader().port())
                .toList();
    }

    @Override
    public void close() {
        admin.deleteTopics(List.of(name))
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        admin.close();
    }
}
