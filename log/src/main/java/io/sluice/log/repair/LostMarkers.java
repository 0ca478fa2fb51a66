/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.producer.ProducerState;
import io.sluice.log.segment.SegmentedView;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Makes the markers that a range needs when it is given up. Without them, a transaction that has ended in the range would
 * stay open, or share the outcome of its producer's next one. If its outcome is unknown, it is aborted.
 */
final class LostMarkers {
    /** The last transactional batch of a producer before the range. */
    private record Last(long producerId, short epoch, long offset, boolean isMarker) {}

    private final SegmentedView view;
    private final Map<Long, ProducerState> producers;
    private final boolean outcomesKnown;
    private final Map<Long, Last> last = new TreeMap<>();

    /** @param outcomesKnown the producers and aborted transactions date from before the damage */
    LostMarkers(SegmentedView view, Map<Long, ProducerState> producers, boolean outcomesKnown) {
        this.view = view;
        this.producers = producers;
        this.outcomesKnown = outcomesKnown;
    }

    boolean outcomesKnown() {
        return outcomesKnown;
    }

    /** Notes a batch before the range, in any order. */
    void precededBy(Batch batch) {
        if (batch.isTransactional()) {
            last.merge(
                    batch.producerId(),
                    new Last(batch.producerId(), batch.producerEpoch(), batch.baseOffset(), batch.isControl()),
                    (one, other) -> one.offset() > other.offset() ? one : other);
        }
    }

    /**
     * The markers by their offset. May read the whole local log.
     *
     * @param repairedFrom the batches from here to the range have been noted already
     */
    Map<Long, EndMarker> of(long repairedFrom, long from, long to) throws IOException {
        visit(view.logStartOffset(), repairedFrom, this::precededBy);
        List<AbortedTransaction> aborted = outcomesKnown ? view.knownAborts(from, to) : List.of();
        Map<Long, EndMarker> markers = new TreeMap<>();
        Map<Long, Long> firstAborts = new HashMap<>();
        for (AbortedTransaction one : aborted) {
            if (one.lastOffset() < to) {
                markers.put(one.lastOffset(), marker(one.producerId(), false));
                firstAborts.putIfAbsent(one.producerId(), one.lastOffset());
            }
        }
        List<Last> open = last.values().stream()
                .filter(batch -> !batch.isMarker() && (!outcomesKnown || isCommitted(batch, aborted)))
                .sorted(Comparator.comparingLong(batch -> firstAborts.getOrDefault(batch.producerId(), to)))
                .toList();
        Map<Long, Boolean> nextCommits = open.isEmpty() ? Map.of() : nextOutcomes(to);
        boolean commit = outcomesKnown;
        long free = from;
        for (Last batch : open) {
            long id = batch.producerId();
            if (view.damage().stream().anyMatch(range -> range.overlaps(batch.offset(), repairedFrom))) {
                throw new IOException("a transaction spans earlier damage; repair or give up the oldest range first");
            }
            if (firstAborts.containsKey(id) || nextCommits.getOrDefault(id, !commit) != commit) {
                while (markers.containsKey(free)) {
                    free++;
                }
                if (free >= firstAborts.getOrDefault(id, to)) {
                    throw new IOException("offsets " + from + " to " + (to - 1)
                            + " have no room to end all open transactions; delete the records before offset " + to
                            + " instead");
                }
                markers.put(free, marker(id, commit));
            }
        }
        return markers;
    }

    private boolean isCommitted(Last batch, List<AbortedTransaction> aborted) {
        ProducerState now = producers.get(batch.producerId());
        boolean stillOpen = now != null && now.inTransaction() && now.transactionFirstOffset() <= batch.offset();
        return !stillOpen
                && aborted.stream()
                        .noneMatch(
                                one -> one.producerId() == batch.producerId() && one.firstOffset() <= batch.offset());
    }

    private EndMarker marker(long producerId, boolean commit) {
        Last before = last.get(producerId);
        return new EndMarker(producerId, before == null ? 0 : before.epoch(), commit, 0);
    }

    /** Whether the first marker of each producer from an offset on is a commit. */
    private Map<Long, Boolean> nextOutcomes(long from) throws IOException {
        Map<Long, Boolean> commits = new HashMap<>();
        visit(from, view.logEndOffset(), batch -> {
            EndMarker marker = EndMarker.read(batch);
            if (marker != null) {
                commits.putIfAbsent(marker.producerId(), marker.commit());
            }
        });
        return commits;
    }

    private void visit(long from, long to, Consumer<Batch> visitor) throws IOException {
        for (long next = from; next < to; ) {
            try {
                VerifiedBatches piece = view.readVerified(next, to, SegmentRepair.COPY_BYTES);
                Batch.in(piece.batches()).forEach(visitor);
                next = piece.endOffset();
            } catch (DamagedRangeException known) {
                next = known.damage().to();
            }
        }
    }
}
