/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Seed;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Old and new tasks copy one partition, which has unordered timestamps and is compacted meanwhile. */
class ExactlyOnceTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final int RECORDS = 30;
    private static final long INTERVAL_MS = 100;

    private enum Fault {
        NONE,
        CRASH_BEFORE,
        CRASH_AFTER,
        CRASH_AND_ARRIVE_LATE,
        SENT_TWICE,
        FREEZE_DURING_REBALANCE
    }

    @Test
    void everyFaultAtEveryRequestLeavesEachRecordStoredOnce() throws IOException {
        for (long seed : new Random(Seed.get()).longs(5).toArray()) {
            int requests = new Simulation(seed, Map.of()).run();
            assertThat(requests).isGreaterThan(10);
            for (int request = 0; request < requests; request++) {
                for (Fault fault : Fault.values()) {
                    new Simulation(seed, Map.of(request, fault)).run();
                }
            }
        }
    }

    @Test
    void faultsDuringRecoveriesLeaveEachRecordStoredOnce() throws IOException {
        var random = new Random(Seed.get());
        for (int run = 0; run < 1_000; run++) {
            Map<Integer, Fault> faults = new TreeMap<>();
            random.ints(15, 0, 80)
                    .forEach(request -> faults.put(request, Fault.values()[random.nextInt(Fault.values().length)]));
            new Simulation(random.nextLong(), faults).run();
        }
    }

    private static final class Simulation {
        final String name;
        final Random random;
        final Map<Integer, Fault> faults;
        final MemoryStore store = new MemoryStore();
        final TreeMap<Long, Line> log = new TreeMap<>();
        final List<Copier> idle = new ArrayList<>();
        final List<FaultyStore.Request> late = new ArrayList<>();
        final Map<String, ByteBuffer> published = new HashMap<>();
        long nowMs;
        long groupOffset;
        int requests;

        Simulation(long seed, Map<Integer, Fault> faults) {
            this.name = "seed " + seed + " with " + faults;
            this.random = new Random(seed);
            this.faults = faults;
            LongStream.range(0, RECORDS).forEach(at -> log.put(at, StoredLines.line(at, random.nextInt(3))));
        }

        /** Returns the number of requests. */
        int run() throws IOException {
            while (groupOffset < RECORDS || !late.isEmpty()) {
                assertThat(nowMs).as("time of %s", name).isLessThan(1_000 * INTERVAL_MS);
                step();
            }
            assertThat(StoredLines.offsets(store))
                    .as(name)
                    .doesNotHaveDuplicates()
                    .containsAll(log.keySet());
            return requests;
        }

        void step() {
            nowMs += random.nextLong(INTERVAL_MS);
            if (random.nextInt(3) == 0) {
                log.remove(random.nextLong(RECORDS - 1));
            }
            try {
                if (!late.isEmpty() && random.nextInt(5) == 0) {
                    late.remove(random.nextInt(late.size())).run();
                }
                Copier copier = idle.isEmpty() ? new Copier() : idle.remove(random.nextInt(idle.size()));
                copier.poll();
                idle.add(copier);
            } catch (IOException ended) {
                assertThat(ended.getMessage()).as(name).matches("crash|.* by another writer|.* missing in the store");
            }
            store.keys().stream()
                    .filter(key -> key.endsWith(".gz"))
                    .forEach(key -> assertThat(store.peek(key))
                            .as("%s never changes in %s", key, name)
                            .isEqualTo(published.computeIfAbsent(key, store::peek)));
        }

        Object send(FaultyStore.Request request) throws IOException {
            Fault fault = faults.getOrDefault(requests++, Fault.NONE);
            switch (fault) {
                case NONE, CRASH_BEFORE -> {}
                case CRASH_AFTER, SENT_TWICE -> request.run();
                case CRASH_AND_ARRIVE_LATE -> late.add(request);
                case FREEZE_DURING_REBALANCE ->
                    IntStream.rangeClosed(0, random.nextInt(8)).forEach(each -> step());
            }
            if (fault.name().startsWith("CRASH")) {
                throw new IOException("crash");
            }
            return request.run();
        }

        /** A task and its consumer. Even an old one may commit, which is worse than a real group allows. */
        final class Copier {
            final Buffers buffers = new Buffers(
                    new FaultyStore(store, Simulation.this::send),
                    topics -> Map.of("t", "id"),
                    () -> nowMs,
                    INTERVAL_MS,
                    random.nextInt(100, 800));
            long position = groupOffset;

            Copier() {
                buffers.open(List.of(PARTITION));
            }

            void poll() throws IOException {
                for (Line line : log.tailMap(position).values().stream()
                        .limit(random.nextInt(6))
                        .toList()) {
                    buffers.add(PARTITION, line);
                    position = line.offset() + 1;
                }
                position = buffers.flush().getOrDefault(PARTITION, position);
                if (random.nextInt(3) == 0) {
                    groupOffset = buffers.committable(Map.of(PARTITION, new OffsetAndMetadata(position)))
                            .get(PARTITION)
                            .offset();
                }
            }
        }
    }
}
