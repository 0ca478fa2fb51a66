/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.Limits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Stalled subscribers of a node whose budget is far smaller than their batches together. */
class ReaderMemoryTest {
    private static final int BUDGET = 2 << 20;
    private static final int BATCHES = 40;
    private static final int RECORDS = 100;

    @RegisterExtension
    final LogRigs rigs = new LogRigs();

    private LogRig rig;

    private void open(int partitions) throws IOException {
        rig = rigs.open(
                partitions,
                new SubscriptionSettings(64 << 10, 0, BUDGET, 10_000, Duration.ofSeconds(1), Duration.ZERO, 1 << 20),
                Limits.DEFAULTS);
    }

    private Subscriber from(long offset) {
        return rig.subscribe(LogRig.all(new StartPosition.Offsets(LogRig.positions(offset), LogRig.EARLIEST)));
    }

    private List<Subscriber> stallAtEachBatch(int records) {
        List<Subscriber> stalled = new ArrayList<>();
        for (int batch = 0; batch < BATCHES; batch++) {
            stalled.add(from((long) batch * records));
        }
        return stalled;
    }

    private static String value(int offset) {
        return "%01000d".formatted(offset);
    }

    @Test
    void stalledSubscribersGiveTheirMemoryBackAndMissNothing() throws Exception {
        open(1);
        List<String> all = IntStream.range(0, BATCHES * RECORDS)
                .mapToObj(ReaderMemoryTest::value)
                .toList();
        for (int first = 0; first < all.size(); first += RECORDS) {
            rig.append(0, all.subList(first, first + RECORDS).toArray(String[]::new));
        }
        List<Subscriber> stalled = stallAtEachBatch(RECORDS);
        List<Long> reached = new ArrayList<>();

        for (Subscriber subscriber : stalled) {
            reached.add(subscriber.next().nextOffset());
        }

        Awaitility.await()
                .until(() -> rig.meters.shed.sum() > 0
                        && ReaderMemory.used(rig.meters) - rig.meters.stateBytes.get() < BUDGET / 3);
        assertThat(from(0).values(all.size())).isEqualTo(all);
        int last = reached.get(BATCHES - 1).intValue();
        assertThat(last).as("the last one has got only a piece").isLessThan(all.size());
        assertThat(stalled.get(BATCHES - 1).values(all.size() - last)).isEqualTo(all.subList(last, all.size()));
    }

    @Test
    void aCrowdedNodeKeepsOnlyTheHeadOfALargeBatchAndSkipsNothing() throws Exception {
        open(1);
        List<String> all = IntStream.range(0, 3 * RECORDS)
                .mapToObj(ReaderMemoryTest::value)
                .toList();
        rig.append(0, all.toArray(String[]::new));
        rig.meters.waiting.add(new DecodedBatch(0, 1, List.of(), BUDGET / 7));

        Subscriber subscriber = from(7);

        int reached = (int) subscriber.next().nextOffset();
        assertThat(rig.meters.bufferedBytes.get()).isLessThanOrEqualTo(64 << 10);
        assertThat(subscriber.values(all.size() - reached)).isEqualTo(all.subList(reached, all.size()));
        assertThat(rig.meters.sharedMisses.sum()).as("reads of the one batch").isGreaterThan(4);
    }

    @Test
    void aSubscriberThatStallsWithALargeRecordMakesRoomForOthers() throws Exception {
        open(1);
        String large = "x".repeat(200_000);
        rig.append(0, large);
        rig.append(0, large + "y");
        Subscriber stalled = from(0);
        Awaitility.await().until(() -> rig.meters.handedOver.get() > 0);

        assertThat(from(1).values(1)).containsExactly(large + "y");

        assertThat(stalled.failure().code()).isEqualTo(SubscriptionException.Code.EVICTED);
    }

    @Test
    void theIndexQueuesLittleForStalledSubscribersAndTheyMissNothing() throws Exception {
        open(1);
        List<Subscriber> stalled = IntStream.range(0, 20)
                .mapToObj(each -> rig.subscribe(new ValueFilter(value(each)).request(SlowReaderPolicy.PAUSE)))
                .toList();
        Awaitility.await().until(() -> rig.meters.indexed.get() == stalled.size());
        long values = rig.meters.indexBytes.get();
        String[] oneForEach = IntStream.range(0, stalled.size())
                .mapToObj(ReaderMemoryTest::value)
                .toArray(String[]::new);

        for (int round = 0; round < 2 * RECORDS; round++) {
            rig.append(0, oneForEach);
        }

        Awaitility.await().until(() -> rig.meters.indexOverflows.sum() >= stalled.size());
        assertThat(rig.meters.indexBytes.get() - values).isLessThan(BUDGET / 16);
        assertThat(stalled.getFirst().values(2 * RECORDS)).hasSize(2 * RECORDS).containsOnly(value(0));
    }

    @Test
    void thePartitionsOfAllSubscriptionsAreLimitedAndFreed() throws Exception {
        open(20);
        List<Subscriber> subscribers = IntStream.range(0, 40)
                .mapToObj(each -> rig.subscribe(LogRig.all(LogRig.EARLIEST)))
                .toList();

        Awaitility.await().until(() -> rig.meters.refused.sum() > 0);

        rig.subscribe(LogRig.only(0)).started();
        subscribers.forEach(Subscriber::cancel);
        Awaitility.await()
                .until(() -> rig.meters.stateBytes.get() == ReaderMemory.READER_BYTES + ReaderMemory.PARTITION_BYTES);
    }
}
