/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import io.sluice.log.batch.Batch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Tells which batches belong to aborted transactions. Immutable; batches may be tested in any order. */
public final class AbortedBatches {
    /** For each producer, the last offset of each transaction by its first offset. */
    private final Map<Long, NavigableMap<Long, Long>> ranges = new HashMap<>();

    public AbortedBatches(List<AbortedTransaction> transactions) {
        for (AbortedTransaction aborted : transactions) {
            ranges.computeIfAbsent(aborted.producerId(), id -> new TreeMap<>())
                    .put(aborted.firstOffset(), aborted.lastOffset());
        }
    }

    /** Whether the batch holds aborted records. False for markers. */
    public boolean contains(Batch batch) {
        NavigableMap<Long, Long> ofProducer = batch.isTransactional() ? ranges.get(batch.producerId()) : null;
        Map.Entry<Long, Long> range = ofProducer == null ? null : ofProducer.floorEntry(batch.baseOffset());
        return range != null && batch.baseOffset() < range.getValue();
    }
}
