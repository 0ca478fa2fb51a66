/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.Broker;
import io.sluice.system.broker.SluiceProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The life of a share group through Kafka's tools. It is one test, because each tool takes seconds to start. */
@Tag("clients")
@Timeout(600)
class ShareToolsIT {
    private final String name = "jobs-" + UUID.randomUUID();
    private String bootstrap;

    @Test
    void aGroupIsResetReadDescribedAndDeleted(@TempDir Path data) throws Exception {
        try (Broker broker = Broker.any(SluiceProcess.in(data));
                var reference = new Reference(broker.bootstrap())) {
            bootstrap = broker.bootstrap();
            reference.createTopic(name, 1);
            try (var producer = reference.producer(Map.of())) {
                for (String value : List.of("a", "b", "c")) {
                    producer.send(new ProducerRecord<>(name, value)).get();
                }
            }

            assertThat(groups("--reset-offsets", "--topic", name, "--to-earliest", "--execute"))
                    .contains(name + " " + name + " 0 0");
            assertThat(tool("consumer.ConsoleShareConsumer", "--group", name, "--topic", name, "--max-messages", "2"))
                    .containsExactly("a", "b");
            assertThat(groups("--describe")).contains(name + " " + name + " 0 2 1");
            assertThat(groups("--delete")).anyMatch(line -> line.contains("was successful"));

            // The creation, the leader's epoch, the two accepted records, and the deletion.
            assertThat(String.join("", stateRecords(4))).contains("\"groupId\":\"" + name + "\"", "\"startOffset\":2");
        }
    }

    private List<String> stateRecords(int count) {
        return tool(
                "consumer.ConsoleConsumer",
                "--topic",
                "__share_group_state",
                "--from-beginning",
                "--max-messages",
                Integer.toString(count),
                "--formatter",
                "org.apache.kafka.tools.consumer.group.share.ShareGroupStateMessageFormatter");
    }

    private List<String> groups(String... words) {
        return tool(
                "consumer.group.ShareGroupCommand",
                Stream.concat(Stream.of("--group", name), Stream.of(words)).toArray(String[]::new));
    }

    /** The output, with one space between the columns. */
    private List<String> tool(String mainClass, String... words) {
        return Command.kafkaTool(mainClass, bootstrap).with(words).run("").stream()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .toList();
    }
}
