/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import io.sluice.sql.Settings;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Topics;
import io.sluice.sql.source.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** The topics of one case, and the queries between them. All records are in one log, so queries see them in one order. */
final class MemoryTopics implements Topics, AutoCloseable {
    private final Map<String, Integer> partitions = new HashMap<>();
    private final Map<String, Long> nextOffsets = new HashMap<>();
    private final List<ConsumerRecord<byte[], byte[]>> log = new ArrayList<>();

    /** The position in the log at which each topic was created. Records before that belong to a deleted one. */
    private final Map<String, Integer> created = new HashMap<>();

    private final Map<String, Run> runs = new LinkedHashMap<>();
    private final Path folder;
    private int started;

    MemoryTopics() throws IOException {
        folder = Files.createTempDirectory("sluice-sql-");
    }

    /** One running query. */
    private static final class Run {
        final MemoryInput input = new MemoryInput();
        TopologyTestDriver driver;
        Set<String> sources;
        String sink;
        int position;
        boolean paused;
        boolean hasRead;
    }

    @Override
    public OptionalInt partitions(String topic) {
        return partitions.containsKey(topic) ? OptionalInt.of(partitions.get(topic)) : OptionalInt.empty();
    }

    void create(String topic, int count) {
        partitions.put(topic, count);
        created.put(topic, log.size());
        nextOffsets.remove(topic);
    }

    void delete(String topic) {
        partitions.remove(topic);
    }

    List<ConsumerRecord<byte[], byte[]>> records(String topic) {
        return IntStream.range(0, log.size())
                .filter(this::exists)
                .mapToObj(log::get)
                .filter(record -> record.topic().equals(topic))
                .toList();
    }

    private boolean exists(int position) {
        String topic = log.get(position).topic();
        return partitions.containsKey(topic) && position >= created.get(topic);
    }

    /** Returns when the record has passed through all queries. */
    void write(String topic, byte[] key, byte[] value, long timestamp, Headers headers) {
        append(topic, key, value, timestamp, headers);
        catchUp();
    }

    private void append(String topic, byte[] key, byte[] value, long timestamp, Headers headers) {
        long offset = nextOffsets.merge(topic, 1L, Long::sum) - 1;
        log.add(new ConsumerRecord<>(
                topic, 0, offset, timestamp, TimestampType.CREATE_TIME, -1, -1, key, value, headers, Optional.empty()));
    }

    /** The query begins at the earliest offset when {@link #catchUp} is next called. */
    void start(String id, Plan plan, Function<MemoryInput, Topology> topology, String sink) {
        if (runs.containsKey(id) && runs.get(id).hasRead) {
            throw new CaseFailure("A case cannot replace the query " + id + " after it has read records");
        }
        stop(id);
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "query-" + started++);
        settings.put(StreamsConfig.STATE_DIR_CONFIG, folder.toString());
        settings.put(
                StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG,
                plan.settings().get(Settings.Setting.CACHE_BYTES).orElse("0"));
        settings.put(
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        Run run = new Run();
        run.driver = new TopologyTestDriver(topology.apply(run.input), settings, Instant.EPOCH);
        run.sources = plan.sources().stream().map(Source::topic).collect(Collectors.toSet());
        run.sink = sink;
        runs.put(id, run);
    }

    void pause(String id, boolean paused) {
        runs.get(id).paused = paused;
    }

    void stop(String id) {
        Optional.ofNullable(runs.remove(id)).ifPresent(run -> run.driver.close());
    }

    void catchUp() {
        for (Optional<Run> next = furthestBehind(); next.isPresent(); next = furthestBehind()) {
            Run run = next.get();
            int position = run.position++;
            if (Thread.currentThread().isInterrupted()) {
                throw new CaseFailure("It was interrupted");
            } else if (run.sources.contains(log.get(position).topic()) && exists(position)) {
                pass(log.get(position), run);
            }
        }
    }

    private Optional<Run> furthestBehind() {
        return runs.values().stream()
                .filter(run -> !run.paused && run.position < log.size())
                .min(Comparator.comparingInt(run -> run.position));
    }

    private void pass(ConsumerRecord<byte[], byte[]> record, Run run) {
        run.hasRead = true;
        try {
            run.input.pass(record, run.driver);
        } catch (StreamsException stop) {
            throw new CaseFailure("A query stops: " + RequestException.of(stop).getMessage());
        }
        run.driver
                .createOutputTopic(run.sink, new ByteArrayDeserializer(), new ByteArrayDeserializer())
                .readRecordsToList()
                .forEach(written ->
                        append(run.sink, written.key(), written.value(), written.timestamp(), written.headers()));
    }

    @Override
    public void close() throws IOException {
        List.copyOf(runs.keySet()).forEach(this::stop);
        Utils.delete(folder.toFile());
    }
}
