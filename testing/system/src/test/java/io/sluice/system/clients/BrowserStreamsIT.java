/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.SluiceProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams groups in the console, in headless Chromium. */
@Tag("browser")
@Timeout(420)
class BrowserStreamsIT {
    private static final int CHECKS = 7;

    @Test
    void tasksTopologyAndProblemsAreShown(@TempDir Path data) throws Exception {
        // Given a group with two instances, and one without its source
        try (SluiceProcess node = SluiceProcess.in(data)
                        .set("group.streams.initial.rebalance.delay.ms", 0)
                        .set("group.streams.num.standby.replicas", 1)
                        .set("group.streams.session.timeout.ms", 600_000)
                        .set("group.streams.max.session.timeout.ms", 600_000)
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("sentences", 4, (short) 1)))
                    .all()
                    .get();
            var first = new IdleStreamsMember(node.bootstrap(), "wordcount", "sentences");
            var second = new IdleStreamsMember(node.bootstrap(), "wordcount", "sentences");
            await().untilAsserted(() -> assertThat(List.of(first.join(), second.join()))
                    .allMatch(answer -> answer.activeTasks().stream()
                                    .mapToInt(tasks -> tasks.partitions().size())
                                    .sum()
                            == 4));
            new IdleStreamsMember(node.bootstrap(), "early", "invoices").join();

            // When
            Command.Result result = BrowserConsoleIT.browser("streams.cjs", node.http(), BrowserConsoleIT.images())
                    .tryRun("");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(CHECKS).allMatch(line -> line.startsWith("ok "));
        }
    }
}
