/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.mirror.MirrorSourceConfig;
import org.apache.kafka.connect.mirror.MirrorSourceTask;
import org.apache.kafka.connect.mirror.MirrorUtils;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs MirrorMaker's task, which knows topics only by name, and adds their ids to each {@link Position}. It leaves out
 * a topic that was created again in either cluster, and goes on with the others.
 *
 * <p>The worker puts it in the place of MirrorMaker's task. No setting names it, so stored mirrors get it too.
 * It changes nothing for connectors that are not from {@code sluice mirror create}.
 */
public final class MirrorTask extends SourceTask {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorTask.class);
    private static final String PARTITIONS = "task.assigned.partitions";
    private static final TopicPartition SCHEMAS = new TopicPartition(SchemaOrigins.SCHEMAS_TOPIC, 0);
    private static final Duration CHECK_INTERVAL_MIN = Duration.ofSeconds(1);

    /** A distant or large source is asked less often, so that the regular checks take a hundredth of the time. */
    private static final int CHECK_INTERVAL_FACTOR = 100;

    private static final Duration CHECK_INTERVAL_MAX = Duration.ofSeconds(30);

    private final Map<TopicPartition, Position> positions = new HashMap<>();
    private Map<String, String> settings;
    private List<TopicPartition> assigned;
    private Map<String, TopicIds> ids = Map.of();
    private long checkDueNanos = System.nanoTime();

    /** Null unless the connector belongs to a mirror. */
    private Clusters clusters;

    private SchemaOrigins origins;

    /** Null while there is no partition to copy. */
    private volatile MirrorSourceTask reader;

    @Override
    public String version() {
        return new MirrorSourceTask().version();
    }

    @Override
    public void start(Map<String, String> settings) {
        this.settings = settings;
        if (settings.containsKey("sluice.mirror.kind")) {
            assigned = Arrays.stream(settings.get(PARTITIONS).split(",", -1))
                    .map(MirrorTask::partition)
                    .toList();
            clusters = new Clusters(new MirrorSourceConfig(settings));
        } else {
            startReader(settings);
        }
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
        List<SourceRecord> records = reader == null ? null : reader.poll();
        if (clusters == null) {
            return records;
        }
        List<Run> runs = records == null ? List.of() : Run.of(records);
        if (needsCheck(runs) && refreshIds()) {
            // These records may be of either topic. The new reader begins at the stored positions.
            reopen();
            return null;
        }
        if (reader == null) {
            TimeUnit.NANOSECONDS.sleep(CHECK_INTERVAL_MIN.toNanos());
        }
        if (records != null) {
            origins.markFor(records);
        }
        explainGaps(runs);
        runs.forEach(run -> run.advance(positions.get(run.partition()), records));
        return records;
    }

    @Override
    public void commitRecord(SourceRecord record, RecordMetadata metadata) {
        MirrorSourceTask current = reader;
        if (current != null) {
            current.commitRecord(record, metadata);
        }
    }

    @Override
    public void commit() {
        MirrorSourceTask current = reader;
        if (current != null) {
            current.commit();
        }
    }

    /** Connect calls this on the thread that polls. */
    @Override
    public void stop() {
        if (clusters != null) {
            clusters.close();
        }
        stopReader();
    }

    /** Records that slip through between two checks are stored with the old ids, so the status still notices. */
    private boolean needsCheck(List<Run> runs) {
        boolean isDue = System.nanoTime() - checkDueNanos >= 0;
        return (isDue && (!runs.isEmpty() || positions.size() < assigned.size()))
                || runs.stream().anyMatch(run -> !positions.get(run.partition()).isContinuedBy(run.first()));
    }

    /** Returns whether they have changed. */
    private boolean refreshIds() throws InterruptedException {
        Map<String, TopicIds> before = ids;
        long start = System.nanoTime();
        ids = clusters.ids(assigned).orElse(before);
        // The first answer is slow because it opens the connections.
        long interval = before.isEmpty() ? 0 : (System.nanoTime() - start) * CHECK_INTERVAL_FACTOR;
        checkDueNanos = System.nanoTime()
                + Math.max(CHECK_INTERVAL_MIN.toNanos(), Math.min(CHECK_INTERVAL_MAX.toNanos(), interval));
        return !ids.equals(before);
    }

    private void reopen() throws InterruptedException {
        if (reader != null
                && !settings.getOrDefault("transaction.boundary", "poll").equalsIgnoreCase("poll")) {
            // The stored positions lack the open transaction, whose records would be copied twice. Failing aborts it.
            throw new ConnectException("A topic of the mirror was created or deleted. Restart the task");
        }
        stopReader();
        positions.clear();
        String alias = settings.get("source.cluster.alias");
        List<Map<String, Object>> keys = assigned.stream()
                .filter(partition -> ids.containsKey(partition.topic()))
                .map(partition -> Position.key(alias, partition.topic(), partition.partition()))
                .toList();
        var stored = context.offsetStorageReader().offsets(keys);
        Set<String> replaced = new HashSet<>();
        for (Map<String, Object> key : keys) {
            TopicPartition partition = MirrorUtils.unwrapPartition(key);
            var position = new Position(stored.get(key), ids.get(partition.topic())).copiedWith(settings);
            positions.put(partition, position);
            if (position.isOfDeletedTopic() && replaced.add(partition.topic())) {
                LOG.warn(
                        "The mirror {} leaves out {}, because the topic or its copy was created again."
                                + " See 'sluice mirror status'.",
                        alias,
                        partition.topic());
            }
        }
        positions.keySet().removeIf(partition -> replaced.contains(partition.topic()));
        origins = clusters.schemaOrigins();
        if (positions.containsKey(SCHEMAS)) {
            // The registry needs its mark even while no schema changes.
            origins.mark(SCHEMAS.topic(), clusters.copyOf(SCHEMAS.topic()));
        }
        if (!positions.isEmpty()) {
            Map<String, String> ofReader = new HashMap<>(settings);
            ofReader.put(
                    PARTITIONS,
                    positions.keySet().stream().map(TopicPartition::toString).collect(Collectors.joining(",")));
            startReader(ofReader);
        }
    }

    private void explainGaps(List<Run> runs) throws InterruptedException {
        Map<TopicPartition, Long> gaps = runs.stream()
                .filter(run -> positions.get(run.partition()).hasUnusualGapBefore(run.first()))
                .collect(Collectors.toMap(Run::partition, Run::first));
        if (!gaps.isEmpty()) {
            Map<TopicPartition, Long> starts = clusters.starts(gaps.keySet());
            // A gap without an explanation counts as missed.
            gaps.forEach((partition, first) ->
                    positions.get(partition).explainGapBefore(first, starts.getOrDefault(partition, first)));
        }
    }

    private void startReader(Map<String, String> ofReader) {
        reader = new MirrorSourceTask();
        reader.initialize(context);
        reader.start(ofReader);
    }

    private void stopReader() {
        if (reader != null) {
            reader.stop();
            reader = null;
        }
    }

    private static TopicPartition partition(String name) {
        int dash = name.lastIndexOf('-');
        return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
    }
}
