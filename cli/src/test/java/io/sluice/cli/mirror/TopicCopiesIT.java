/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.connection.Connection;
import io.sluice.deploy.testing.SluiceBroker;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TopicCopiesIT {
    private final Mirror mirror = MirrorTest.mirror(Mirror.Kind.PREFIX, null);

    @Test
    void copiesThatMirrorMakerCreatesOrGrowsMeanwhileGetTheirSettings() {
        try (SluiceBroker broker = SluiceBroker.start();
                Cluster here = Cluster.here(
                        CommandLine.populateCommand(new Connection(), "--bootstrap", broker.bootstrap()))) {
            Map<String, String> settings = Map.of("retention.ms", "123456789");
            here.create(List.of(
                    topic("created", 2).configs(settings),
                    topic("grown", 2).configs(settings),
                    topic(mirror.copyOf("grown"), 1)));
            var sources = here.topics(List.of("created", "grown"));
            var copies = new TopicCopies(mirror, here, sources);
            here.create(List.of(topic(mirror.copyOf("created"), 2)));
            here.grow(mirror.copyOf("grown"), 2);

            copies.prepare();

            assertThat(here.copies(mirror, sources.keySet()).values())
                    .hasSize(2)
                    .allSatisfy(copy -> {
                        assertThat(copy.partitions()).isEqualTo(2);
                        assertThat(copy.settings()).containsAllEntriesOf(settings);
                    });
        }
    }

    private static NewTopic topic(String name, int partitions) {
        return new NewTopic(name, partitions, (short) 1);
    }
}
