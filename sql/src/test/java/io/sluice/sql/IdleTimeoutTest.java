/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.Topologies;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestOutputTopic;
import org.apache.kafka.streams.TopologyTestDriver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clock stands still in a case, so this moves it. */
class IdleTimeoutTest {
    @Test
    void theClockClosesAWindowOnlyAfterTheTimeout(@TempDir Path folder) {
        Plan plan = new Planning(Limits.DEFAULT).run("""
                CREATE STREAM s (k STRING KEY, a INT) WITH (kafka_topic = 's1', value_format = 'JSON');
                CREATE TABLE o WITH (idle_timeout = '1 minute') AS SELECT k, SUM(a) FROM s WINDOW TUMBLING (SIZE 10 SECONDS) GROUP BY k EMIT FINAL
                """).orElseThrow();
        Environment environment = new Environment(new Formats(null, Limits.DEFAULT), Limits.DEFAULT, null, false, true);
        Properties settings = new Properties();
        settings.put(StreamsConfig.STATE_DIR_CONFIG, folder.toString());
        settings.put(
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                org.apache.kafka.streams.state.BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        try (TopologyTestDriver driver = new TopologyTestDriver(
                Topologies.live(plan, "o", row -> Arrays.toString(row.values()).getBytes(UTF_8), environment),
                settings)) {
            TestOutputTopic<String, String> rows =
                    driver.createOutputTopic("o", new StringDeserializer(), new StringDeserializer());
            driver.createInputTopic("s1", new StringSerializer(), new StringSerializer())
                    .pipeInput("x", "{\"a\": 2}", 0L);

            driver.advanceWallClockTime(Duration.ofSeconds(59));
            List<String> early = rows.readValuesToList();
            driver.advanceWallClockTime(Duration.ofSeconds(1));

            assertThat(early).isEmpty();
            assertThat(rows.readValuesToList()).containsExactly("[x, 2]");
        }
    }
}
