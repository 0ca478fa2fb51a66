/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.index;

import io.sluice.actors.subscription.IndexedFilter;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.PartitionReader;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.ReaderSource;
import io.sluice.actors.subscription.RecordFilter;
import io.sluice.actors.subscription.RequiredValues;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What the partitions of one subscription have in common in the indexes. */
public final class IndexedSubscriber {
    private final Scanners scanners;
    private final RecordFilter filter;
    private final MemoryBudget budget;
    private final Map<PartitionName, IndexedReader> readers = new ConcurrentHashMap<>();

    IndexedSubscriber(Scanners scanners, RecordFilter filter, MemoryBudget budget) {
        this.scanners = scanners;
        this.filter = filter;
        this.budget = budget;
    }

    /** An {@link IndexedReader} if the filter requires values, and otherwise a reader of the log. */
    public PartitionReader open(PartitionName name, ReaderSource source) {
        if (!(filter instanceof IndexedFilter indexed)) {
            return source.open();
        }
        Optional<RequiredValues> required = indexed.required(name.topic());
        if (required.isEmpty()) {
            return source.open();
        }
        IndexedReader reader = new IndexedReader(
                scanners, source, required.get(), () -> indexed.followedKeys(name.topic(), name.partition()), budget);
        readers.put(name, reader);
        return reader;
    }

    /** Gives back what the index has queued for a partition that will be read from the log again. */
    public void leave(PartitionName name) {
        IndexedReader reader = readers.get(name);
        if (reader != null) {
            reader.leave();
        }
    }

    /** The positions, moved past offsets that are known to have no record for the subscriber. Any thread may call this. */
    public Positions advance(Positions positions) {
        if (readers.isEmpty()) {
            return positions;
        }
        Map<PartitionName, Long> offsets = new HashMap<>(positions.offsets());
        readers.forEach((name, reader) -> offsets.computeIfPresent(name, (same, offset) -> reader.advance(offset)));
        return Positions.of(offsets).ofTopics(positions.topicIds());
    }
}
