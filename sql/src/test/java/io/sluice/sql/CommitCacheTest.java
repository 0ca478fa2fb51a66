/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.Topologies;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows that Streams still empties our cache before it commits. The driver commits after each record, so a join makes
 * several rows of one.
 */
class CommitCacheTest {
    private static final String TUMBLING = "TUMBLING (SIZE 10 MILLISECONDS) GROUP BY l.k";
    private static final int LARGE = 1_000_000;

    @TempDir
    Path folder;

    @Test
    void aGroupIsWrittenOnceForEachCommitAndGoesOnFromTheStore() {
        assertThat(rows(LARGE, TUMBLING, 0, 0, 0, 10)).containsExactly("[0, 3]", "[10, 1]", "[0, 6]", "[10, 2]");
    }

    @Test
    void withoutACacheEachChangeIsWritten() {
        assertThat(rows(0, TUMBLING, 0, 0)).containsExactly("[0, 1]", "[0, 2]", "[0, 3]", "[0, 4]");
    }

    @Test
    void aFullCacheWritesItsOldestGroup() {
        String hopping = "HOPPING (SIZE 20 MILLISECONDS, ADVANCE BY 10 MILLISECONDS) GROUP BY l.k";
        int twoGroups = 1_100;

        assertThat(rows(twoGroups, hopping, 15, 15, 25, 25))
                .containsExactly("[0, 2]", "[10, 4]", "[20, 2]", "[0, 4]", "[10, 8]", "[20, 4]");
        assertThat(rows(twoGroups / 2, hopping, 15, 15)).startsWith("[0, 1]", "[10, 1]", "[0, 2]", "[10, 2]");
    }

    @Test
    void onlyARowThatWasWrittenIsDeleted() {
        assertThat(rows(LARGE, TUMBLING + " HAVING COUNT(*) = 2", 0, 0, 0, 10, 10))
                .containsExactly("[10, 2]", "deleted");
    }

    /** The starts and counts of the windows, after two commits with a row at each of these times. */
    private List<String> rows(int cacheBytes, String window, long... times) {
        Plan plan = new Planning(Limits.DEFAULT).run("""
                CREATE STREAM l (k STRING KEY, a INT) WITH (kafka_topic = 'l1', value_format = 'JSON');
                CREATE STREAM r (k STRING KEY, b INT) WITH (kafka_topic = 'r1', value_format = 'JSON');
                SELECT WINDOWSTART, COUNT(*) FROM l JOIN r WITHIN 1 DAY ON l.k = r.k WINDOW %s EMIT CHANGES
                """.formatted(window)).orElseThrow();
        Environment environment = new Environment(new Formats(null, Limits.DEFAULT), Limits.DEFAULT, null, false, true);
        Properties settings = new Properties();
        settings.put(StreamsConfig.STATE_DIR_CONFIG, folder.toString());
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, cacheBytes);
        settings.put(
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        try (TopologyTestDriver driver = new TopologyTestDriver(
                Topologies.live(
                        plan,
                        "o",
                        row -> (row.deleted() ? "deleted" : Arrays.toString(row.values())).getBytes(UTF_8),
                        environment),
                settings)) {
            TestInputTopic<String, String> left =
                    driver.createInputTopic("l1", new StringSerializer(), new StringSerializer());
            TestInputTopic<String, String> right =
                    driver.createInputTopic("r1", new StringSerializer(), new StringSerializer());
            Arrays.stream(times).forEach(time -> right.pipeInput("x", "{}", time));
            left.pipeInput("x", "{}", 0L);
            left.pipeInput("x", "{}", 0L);
            return driver.createOutputTopic("o", new StringDeserializer(), new StringDeserializer())
                    .readValuesToList();
        }
    }
}
