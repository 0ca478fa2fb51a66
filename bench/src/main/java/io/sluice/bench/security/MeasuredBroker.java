/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.security;

import io.sluice.bench.load.TopicTool;
import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.ServerProcess;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** A running broker with a plain listener for preparations, and the listener that is measured. */
public record MeasuredBroker(String label, ServerProcess process, Admin admin, int port) {
    static final String TOPIC_PREFIX = "load-";
    private static final int PARTITIONS = 3;

    /** @param text {@code LABEL:PID:PLAIN_PORT:MEASURED_PORT} */
    static MeasuredBroker parse(String text) {
        String[] parts = text.split(":", -1);
        return new MeasuredBroker(
                parts[0],
                new ServerProcess(Long.parseLong(parts[1])),
                Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + parts[2])),
                Integer.parseInt(parts[3]));
    }

    /** Runs a workload on the partitions of a new topic, and deletes it afterwards. */
    public void withTopic(Map<String, String> settings, Consumer<List<TopicPartition>> workload) throws Exception {
        String name = TOPIC_PREFIX + System.nanoTime();
        admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1).configs(settings)))
                .all()
                .get();
        TopicTool.awaitLeaders(admin, name, PARTITIONS);
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new TopicPartition(name, index))
                .toList();
        admin.listOffsets(partitions.stream()
                        .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest())))
                .all()
                .get();
        workload.accept(partitions);
        admin.deleteTopics(List.of(name)).all().get();
        awaitIdle();
    }

    /** Deleting files and compiling must not slow down the next broker. */
    private void awaitIdle() {
        double before = 0;
        for (int i = 0; i < 25 && process.cpuSeconds() - before > 0.015; i++) {
            before = process.cpuSeconds();
            LockSupport.parkNanos(200_000_000L);
        }
    }

    public void measure(String what, int round, long bytes, Runnable work) {
        double cpuBefore = process.cpuSeconds();
        long startNanos = System.nanoTime();
        work.run();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        new Figures(label, what)
                .with("round", round)
                .with("mb_s", bytes / 1e6 / seconds)
                .with("cpu_s_gb", (process.cpuSeconds() - cpuBefore) / (bytes / 1e9))
                .print();
    }
}
