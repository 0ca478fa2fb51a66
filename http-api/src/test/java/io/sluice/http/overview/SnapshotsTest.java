/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.Reports;
import io.sluice.http.overview.History.Figure;
import io.sluice.http.overview.History.SeriesId;
import io.sluice.http.overview.NodeReport.Topic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SnapshotsTest {
    private static final TopicInfo ORDERS =
            new TopicInfo(new UUID(1, 1), "orders", false, Collections.nCopies(2, null), Map.of());

    private final List<CompletableFuture<Snapshot>> asked = new ArrayList<>();
    private long nowMs = 100_000;
    private final Snapshots snapshots = new Snapshots(
            () -> {
                asked.add(new CompletableFuture<>());
                return asked.get(asked.size() - 1);
            },
            () -> Instant.ofEpochMilli(nowMs));

    /** Each node leads one partition, and has written so much. */
    private static Snapshot snapshot(long timeMs, long... written) {
        List<NodeReport> reports = LongStream.of(written)
                .mapToObj(end -> new NodeReport(
                        1, Map.of(ORDERS.id(), new Topic(1, end, end, end * 10, null)), List.of(), true, -1))
                .toList();
        return Snapshot.of(timeMs, List.of(ORDERS), new Reports.Collected<>(reports, new TreeSet<>()));
    }

    private Snapshots.Latest take(long atMs, long tookMs) {
        nowMs = atMs;
        CompletableFuture<Snapshots.Latest> taken = snapshots.take();
        nowMs += tookMs;
        asked.get(asked.size() - 1).complete(snapshot(atMs));
        return taken.join();
    }

    @Test
    void clientsShareOneSnapshotWhileItIsTakenAndForASecond() {
        var first = snapshots.latest();
        var second = snapshots.latest();
        asked.get(0).complete(snapshot(nowMs));
        nowMs += 999;

        assertThat(snapshots.latest().join()).isSameAs(first.join()).isSameAs(second.join());
        assertThat(asked).hasSize(1);
    }

    @Test
    void aClientGetsTheLastSnapshotWhileASlowOneIsTaken() {
        var last = take(0, 2_000);
        nowMs += 8_000;

        assertThat(snapshots.latest().join()).isSameAs(last);
        assertThat(asked).hasSize(2);
    }

    @Test
    void aClientWaitsInsteadOfGettingAVeryOldSnapshot() {
        take(0, 2_000);
        nowMs += 120_000;

        var wanted = snapshots.latest();
        asked.get(1).complete(snapshot(nowMs));

        assertThat(wanted.join().now().timeMs()).isEqualTo(nowMs);
    }

    @Test
    void ratesCoverAtLeastTenSecondsAsSoonAsTheyCan() {
        assertThat(LongStream.of(0, 2_000, 10_000, 18_000, 20_000, 200_000)
                        .map(atMs -> take(atMs, 0).earlier().timeMs()))
                .containsExactly(0L, 0L, 0L, 0L, 10_000L, 200_000L);
    }

    @Test
    void theHistoryHasTheSumsOfAllNodes() {
        assertThat(Sample.of(snapshot(2_000, 30, 50), snapshot(0, 10, 10), List.of(ORDERS)))
                .containsEntry(new SeriesId(Figure.RATE, Sample.CLUSTER), 30.0)
                .containsEntry(new SeriesId(Figure.BYTES, ORDERS.id().toString()), 800.0);
    }

    @Test
    void theHistoryOfTheClusterLeavesOutInternalTopics() {
        TopicInfo schemas = new TopicInfo(ORDERS.id(), "_schemas", false, ORDERS.partitions(), Map.of());

        assertThat(Sample.of(snapshot(2_000, 30, 50), snapshot(0, 10, 10), List.of(schemas)))
                .containsEntry(new SeriesId(Figure.BYTES, Sample.CLUSTER), 0.0);
    }

    @Test
    void theRateGoesOnDuringAnOutage() {
        assertThat(Sample.of(snapshot(2_000, 30), snapshot(0, 10), List.of(ORDERS)))
                .containsEntry(new SeriesId(Figure.RATE, Sample.CLUSTER), 10.0)
                .doesNotContainKey(new SeriesId(Figure.BYTES, Sample.CLUSTER));
    }

    @Test
    void aMissingLeaderLeavesAGapAndItsReturnNoPeak() {
        assertThat(Sample.of(snapshot(2_000, 30), snapshot(0, 10, 10), List.of(ORDERS)))
                .isEmpty();
        assertThat(Sample.of(snapshot(4_000, 40, 9_000), snapshot(2_000, 30), List.of(ORDERS))
                        .keySet())
                .extracting(SeriesId::figure)
                .containsOnly(Figure.BYTES);
    }
}
