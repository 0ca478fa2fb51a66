/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.evaluation.Counts;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.run.Counters;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.Topologies;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stored plan with a task for each partition can't avoid every wrong result, but it tells of them. */
class PartitionedPlansTest {
    @TempDir
    Path folder;

    private final Counters counters = new Counters();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT k, COUNT(*) FROM l WINDOW TUMBLING (SIZE 10 MILLISECONDS, GRACE PERIOD 0 SECONDS) GROUP BY k",
                "SELECT k, COUNT(*) FROM l WINDOW TUMBLING (SIZE 10 MILLISECONDS, GRACE PERIOD 0 SECONDS) GROUP BY k EMIT FINAL",
                "SELECT k, COUNT(*) FROM l WINDOW SESSION (10 MILLISECONDS, GRACE PERIOD 0 SECONDS) GROUP BY k"
            })
    void lateRowsAndRowsFromTheFutureAreCounted(String select) {
        Counts counts = run(select, "l2", "x", 100, 7_450_000_000_000L, 101, 5);

        assertThat(counts.dropped()).isEqualTo(Map.of("future", 1L, "late", 1L));
    }

    @Test
    void aSessionThatNoLongerMatchesHavingHasNoFinalRow() {
        try (TopologyTestDriver driver = driver("""
                SELECT k, COUNT(*) FROM l WINDOW SESSION (10 MILLISECONDS, GRACE PERIOD 0 SECONDS)
                GROUP BY k HAVING COUNT(*) = 1 EMIT FINAL""", 0)) {
            write(driver, "l2", "twice at once", 1, 1);
            write(driver, "l2", "once", 2);
            write(driver, "l2", "twice", 3, 4);

            write(driver, "l2", "still open", 100);

            assertThat(driver.createOutputTopic("O", new StringDeserializer(), new StringDeserializer())
                            .readRecordsToList())
                    .map(TestRecord::key)
                    .singleElement()
                    .asString()
                    .startsWith("once");
        }
    }

    @Test
    void anOpenSessionTakesAnOldRow() {
        String select = "SELECT k, COUNT(*) FROM l WINDOW SESSION (10 MILLISECONDS, GRACE PERIOD 0 SECONDS) GROUP BY k";

        assertThat(run(select, "l2", "x", 0, 10, 20, 30, 5)).isEqualTo(Counts.NONE);
    }

    /** The driver puts each record into partition 0. */
    @ParameterizedTest
    @CsvSource({"a, 0", "d, 1"})
    void aKeyInAnotherPartitionThanTheJoinAssumesIsAnError(String key, int errors) {
        assertThat(run("SELECT a, c FROM l JOIN t ON a = t.k", "t2", key, 0).errors())
                .isEqualTo(errors);
    }

    @Test
    void aLateRowStillFindsItsMatchWithAWarning() {
        try (TopologyTestDriver driver =
                driver("SELECT l.k, b FROM l JOIN r WITHIN 10 MILLISECONDS GRACE PERIOD 0 SECONDS ON l.k = r.k", 0)) {
            write(driver, "r2", "x", 0);

            write(driver, "l2", "x", 100, 7_450_000_000_000L, 101, 5);

            assertThat(driver.createOutputTopic("O", new StringDeserializer(), new StringDeserializer())
                            .readRecordsToList())
                    .map(TestRecord::timestamp)
                    .containsExactly(5L);
            assertThat(counters.counts()).isEqualTo(new Counts(0, 0, 1, Map.of("future", 1L)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LEFT | l.k | {"A":"p","B":null} {"A":"p","B":1} {"A":"q","B":2}
            RIGHT | r.k | {"A":"p","B":1} {"A":null,"B":2} {"A":"q","B":2}
            """)
    void anOuterJoinKeepsTheUnmatchedRowsOfItsSide(String side, String key, String rows) {
        try (TopologyTestDriver driver = driver(
                "SELECT %s, a, b FROM l %s JOIN r WITHIN 10 MILLISECONDS ON l.k = r.k".formatted(key, side), 0)) {
            TestInputTopic<String, String> left =
                    driver.createInputTopic("l2", new StringSerializer(), new StringSerializer());
            TestInputTopic<String, String> right =
                    driver.createInputTopic("r2", new StringSerializer(), new StringSerializer());

            left.pipeInput("x", "{\"a\":\"p\"}", 0L);
            right.pipeInput("x", "{\"b\":1}", 5L);
            right.pipeInput("x", "{\"b\":2}", 100L);
            left.pipeInput("x", "{\"a\":\"q\"}", 105L);

            assertThat(driver.createOutputTopic("O", new StringDeserializer(), new StringDeserializer())
                            .readValuesToList())
                    .containsExactly(rows.split(" ", -1));
        }
    }

    /** The driver commits after each record, so a join makes the rows of two windows out of one. */
    @Test
    void aWindowThatClosesBeforeItsFirstCommitIsStoredBecauseARestartMayReopenIt() {
        try (TopologyTestDriver driver = driver("""
                SELECT l.k, COUNT(*) FROM l JOIN r WITHIN 1 HOUR ON l.k = r.k
                WINDOW TUMBLING (SIZE 10 MILLISECONDS, RETENTION 1 DAY, GRACE PERIOD 0 SECONDS) GROUP BY l.k""", 1 << 20)) {
            write(driver, "r2", "x", 5, 100);

            write(driver, "l2", "x", 0);

            String changelog = driver.producedTopicNames().stream()
                    .filter(name -> name.contains("aggregate"))
                    .findFirst()
                    .orElseThrow();
            assertThat(driver.createOutputTopic(changelog, new StringDeserializer(), new StringDeserializer())
                            .getQueueSize())
                    .as(changelog)
                    .isEqualTo(2);
        }
    }

    private Counts run(String select, String topic, String key, long... times) {
        try (TopologyTestDriver driver = driver(select, 0)) {
            write(driver, topic, key, times);
        }
        return counters.counts();
    }

    private static void write(TopologyTestDriver driver, String topic, String key, long... times) {
        for (long time : times) {
            driver.createInputTopic(topic, new StringSerializer(), new StringSerializer())
                    .pipeInput(key, "{}", time);
        }
    }

    private TopologyTestDriver driver(String select, int cacheBytes) {
        Planning planning = new Planning(Limits.DEFAULT);
        planning.run("""
                CREATE STREAM l (k STRING KEY, a STRING) WITH (kafka_topic = 'l2', value_format = 'JSON');
                CREATE STREAM r (k STRING KEY, b INT) WITH (kafka_topic = 'r2', value_format = 'JSON');
                CREATE TABLE t (k STRING PRIMARY KEY, c INT) WITH (kafka_topic = 't2', value_format = 'JSON');
                CREATE %s o AS %s""".formatted(select.contains("GROUP BY") ? "TABLE" : "STREAM", select));
        Topology topology = Topologies.partitioned(
                planning.partitioned(select),
                planning.catalog().source(Name.unquoted("o")),
                name -> OptionalInt.empty(),
                new Environment(new Formats(null, Limits.DEFAULT), Limits.DEFAULT, counters, true, true));
        return new TopologyTestDriver(topology, DrivenQuery.settings(cacheBytes, folder));
    }
}
