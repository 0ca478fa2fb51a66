/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.coordinator.EventLog;
import io.sluice.actors.coordinator.LogReplay;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.actors.group.GroupRequest.DeleteOffsets;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.record.GroupEventFormat;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.TierConfig;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.compaction.CompactionJob;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random commits, transactions and deletions go through a shard into a real log, which is compacted at random moments. The live shard must equal
 * one that is loaded from the log, and a model in which the last committed write of a partition counts.
 */
class OffsetReplayTest {
    private static final int SEEDS = Integer.getInteger("sluice.offsets.seeds", 6);
    private static final int STEPS = 200;
    private static final int PARTITIONS = 2;
    private static final int PRODUCERS = 3;
    private static final List<String> GROUPS = List.of("a", "b");
    private static final long DELETED = -1;
    private static final long COMMITTED = -1;
    /** Small segments, compaction whenever possible, and tombstones and markers that last for 10 steps. */
    private static final LogConfig COMPACTED = new LogConfig(
            2_048,
            Long.MAX_VALUE,
            4_096,
            -1,
            -1,
            2_048,
            LogConfig.DEFAULTS.maxRecordBytes(),
            true,
            false,
            null,
            Integer.MIN_VALUE,
            false,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            10,
            0,
            Long.MAX_VALUE,
            0,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            1,
            TierConfig.NEVER);

    private record Write(String group, int partition, long offset, long pendingFor) {}

    private final GroupEventFormat format = new GroupEventFormat();
    private final EventLog<GroupEvent> events = new EventLog<>(format, 500);
    private final Scene scene = new Scene();
    private final List<Write> model = new ArrayList<>();
    private PartitionLog log;
    private int compactions;

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void liveStateEqualsReplayedState(int seed, @TempDir Path folder) throws IOException {
        Random random = new Random(seed);
        try (PartitionLog opened = PartitionLog.open(
                LogContext.of(new NioLogFiles(), () -> Instant.ofEpochMilli(scene.nowMs)), folder, COMPACTED)) {
            log = opened;
            log.beginEpoch(1);
            for (int step = 0; step < STEPS; step++) {
                scene.nowMs++;
                act(random, step);
                if (random.nextInt(3) == 0) {
                    flush();
                    compact();
                    compare();
                }
            }
        }
        assertThat(compactions).isPositive();
    }

    private void act(Random random, long offset) throws IOException {
        String group = GROUPS.get(random.nextInt(GROUPS.size()));
        int partition = random.nextInt(PARTITIONS);
        long producer = random.nextInt(PRODUCERS);
        int choice = random.nextInt(30);
        if (choice < 15) {
            scene.ask(Scene.inTransaction(producer, group, partition, offset));
            model.add(new Write(group, partition, offset, producer));
        } else if (choice < 23) {
            end(producer, random.nextBoolean());
        } else if (choice < 26) {
            scene.ask(new Commit(group, -1, "", null, -1, true, Scene.ofOrders(partition, offset)));
            model.add(new Write(group, partition, offset, COMMITTED));
        } else if (choice < 28) {
            scene.ask(new DeleteOffsets(group, List.of(new PartitionKey("orders", partition))));
            model.add(new Write(group, partition, DELETED, COMMITTED));
        } else if (choice < 29) {
            scene.ask(new DeleteGroup(group));
            model.removeIf(write -> write.group().equals(group));
        } else {
            scene.shard.topicsDeleted(List.of("orders"));
            scene.settle();
            model.clear();
        }
    }

    /** As in a coordinator, the marker overtakes waiting events unless they are of its own transaction. */
    private void end(long producer, boolean commit) throws IOException {
        if (scene.events.stream().map(format::producerOf).anyMatch(of -> of != null && of.id() == producer)) {
            flush();
        }
        write(log.prepareMarker(new EndMarker(producer, (short) 0, commit, 0), 1, 1));
        scene.shard.endTransaction(producer, commit);
        model.removeIf(write -> write.pendingFor() == producer && !commit);
        model.replaceAll(write -> write.pendingFor() == producer
                ? new Write(write.group(), write.partition(), write.offset(), COMMITTED)
                : write);
    }

    private void flush() throws IOException {
        events.accept(new Effects<>(scene.events, List.of()));
        scene.events.clear();
        while (events.canAppend()) {
            write(log.prepare(events.nextBatch(scene.nowMs), AppendOrigin.COORDINATOR, 1));
            events.committed();
        }
    }

    private void write(AppendResult prepared) throws IOException {
        assertThat(prepared).isInstanceOf(AppendResult.Appended.class);
        log.write();
        log.advanceHighWatermark(log.view().logEndOffset());
    }

    private void compact() throws IOException {
        log.maintain();
        CompactionJob job = log.planCompaction(true);
        if (job != null) {
            job.run();
            log.applyCompaction(job);
            compactions++;
        }
    }

    private void compare() throws IOException {
        Scene loaded = load();
        for (String group : GROUPS) {
            FetchOffsets last = new FetchOffsets(group, null, false);
            FetchOffsets stable = new FetchOffsets(group, null, true);
            assertThat(loaded.ask(last)).isEqualTo(scene.ask(last));
            assertThat(loaded.ask(stable)).isEqualTo(scene.ask(stable));

            Map<Integer, Long> expected = new HashMap<>();
            model.stream()
                    .filter(write -> write.group().equals(group) && write.pendingFor() == COMMITTED)
                    .forEach(write -> expected.put(write.partition(), write.offset()));
            expected.values().removeIf(offset -> offset == DELETED);
            Map<Integer, Long> actual = new HashMap<>();
            scene.ask(last).offsets().forEach((key, offset) -> actual.put(key.partition(), offset.offset()));
            assertThat(actual).isEqualTo(expected);
        }
        assertThat(loaded.metrics.memoryBytes().sum())
                .isEqualTo(scene.metrics.memoryBytes().sum());
    }

    private Scene load() throws IOException {
        Scene loaded = new Scene();
        loaded.shard = loaded.replayed();
        LogView view = log.view();
        LogReplay<GroupEvent> replay = new LogReplay<>("offsets", format, loaded.shard, view.logStartOffset());
        while (replay.offset() < view.logEndOffset()) {
            LogSlice slice = view.read(replay.offset(), 1 << 20, true, LogView.Bound.HIGH_WATERMARK);
            assertThat(slice.length()).isPositive();
            replay.replay(slice.copy());
            slice.release();
        }
        loaded.shard.begin(scene.nowMs);
        return loaded;
    }
}
