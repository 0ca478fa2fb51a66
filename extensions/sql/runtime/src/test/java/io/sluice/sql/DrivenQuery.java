/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.cases.MemoryInput;
import io.sluice.sql.evaluation.Counts;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.run.Counters;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.Topologies;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.KeyValueStore;

/** A query in a test driver, for what a case can't show: the clock, the stores and the counts. */
final class DrivenQuery implements AutoCloseable {
    private final MemoryInput input = new MemoryInput();
    private final Counters counters = new Counters();
    private final TopologyTestDriver driver;

    /** The streams {@code l} and {@code r} and the table {@code t} exist. */
    static Planning sources() {
        Planning planning = new Planning(Limits.DEFAULT);
        planning.run("""
                CREATE STREAM l (k STRING KEY, a INT) WITH (kafka_topic = 'l1', value_format = 'JSON');
                CREATE STREAM r (k STRING KEY, b INT) WITH (kafka_topic = 'r1', value_format = 'JSON');
                CREATE TABLE t (k STRING PRIMARY KEY, c INT) WITH (kafka_topic = 't1', value_format = 'JSON');
                """);
        return planning;
    }

    DrivenQuery(String statement, int cacheBytes, Path folder) {
        this(sources().run(statement).orElseThrow(), cacheBytes, folder);
    }

    DrivenQuery(Plan plan, int cacheBytes, Path folder) {
        Environment environment =
                new Environment(new Formats(null, Limits.DEFAULT), Limits.DEFAULT, counters, false, true);
        driver = new TopologyTestDriver(
                Topologies.live(
                        plan,
                        "o",
                        row -> (row.deleted() ? "deleted" : Arrays.toString(row.values())).getBytes(UTF_8),
                        input,
                        environment),
                settings(cacheBytes, folder));
    }

    static Properties settings(int cacheBytes, Path folder) {
        Properties settings = new Properties();
        settings.put(StreamsConfig.STATE_DIR_CONFIG, folder.toString());
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, cacheBytes);
        settings.put(
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        return settings;
    }

    void write(String source, String key, String value, long time) {
        input.pass(
                new ConsumerRecord<>(
                        source + "1",
                        0,
                        0,
                        time,
                        TimestampType.CREATE_TIME,
                        -1,
                        -1,
                        bytes(key),
                        bytes(value),
                        new RecordHeaders(),
                        Optional.empty()),
                driver);
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }

    void advanceClock(Duration time) {
        driver.advanceWallClockTime(time);
    }

    /** Those since the last call. */
    List<String> rows() {
        return driver.createOutputTopic("o", new StringDeserializer(), new StringDeserializer())
                .readValuesToList();
    }

    Counts counts() {
        return counters.counts();
    }

    long storedEntries() {
        return driver.getAllStateStores().values().stream()
                .mapToLong(store -> store instanceof KeyValueStore<?, ?> entries ? entries.approximateNumEntries() : 0)
                .sum();
    }

    @Override
    public void close() {
        driver.close();
    }
}
