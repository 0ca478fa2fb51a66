/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.SluiceProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console with 10,000 topics, 50,000 partitions and 5,000 groups, all of which lag. It prints the time of each page. */
@Tag("soak")
@Tag("console")
@Timeout(1_800)
class BrowserSizeIT {
    private static final int TOPICS = 10_000;
    private static final int PARTITIONS = 5;
    private static final int AT_ONCE = 200;

    /** Every second topic has a group at the start of each partition. */
    private static void prepare(String bootstrap) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            for (int start = 0; start < TOPICS; start += AT_ONCE) {
                List<String> names = IntStream.range(start, start + AT_ONCE)
                        .mapToObj(i -> "topic-" + i)
                        .toList();
                admin.createTopics(names.stream()
                                .map(name -> new NewTopic(name, PARTITIONS, (short) 1))
                                .toList())
                        .all()
                        .get();
                List<Future<?>> done = new ArrayList<>();
                for (int i = 0; i < AT_ONCE; i += 2) {
                    String topic = names.get(i);
                    done.add(admin.alterConsumerGroupOffsets(
                                    "group-" + (start + i) / 2,
                                    IntStream.range(0, PARTITIONS)
                                            .boxed()
                                            .collect(Collectors.toMap(
                                                    partition -> new TopicPartition(topic, partition),
                                                    partition -> new OffsetAndMetadata(0))))
                            .all());
                }
                for (Future<?> one : done) {
                    one.get();
                }
            }
        }
    }

    @Test
    void everyPageAppearsWithinASecond(@TempDir Path data) throws Exception {
        // Given
        try (SluiceProcess node = SluiceProcess.in(data).javaOptions("-Xmx2g").start()) {
            prepare(node.bootstrap());

            // When
            Command.Result result = BrowserConsoleIT.browser("size.cjs", node.http(), BrowserConsoleIT.images())
                    .withEnvironment("TOPICS", Integer.toString(TOPICS))
                    .withEnvironment("LIMIT_MS", "1000")
                    .tryRun("");

            // Then
            result.lines().forEach(System.out::println);
            assertThat(result.lines()).as("%s", result).hasSizeGreaterThan(20).allMatch(line -> line.startsWith("ok "));
        }
    }
}
