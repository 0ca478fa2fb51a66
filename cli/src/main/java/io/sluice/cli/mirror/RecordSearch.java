/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.log.OffsetJumps;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a record of the source in its copy, by its content.
 *
 * <p>Records can be equal, even in their timestamps. But retention and compaction remove equal records oldest first, in both clusters, so the
 * n-th last of them in the source is the n-th last in the copy. Counting all records from the end would fail once either side is compacted.
 *
 * @param window how many records of the source it looks for at once
 */
record RecordSearch(Log source, Log copy, int window) {
    private static final int WINDOW = 100_000;

    private static final int FILTER_BITS_PER_RECORD = 1024;

    /** 16 MiB. */
    private static final int FILTER_BITS_MAX = 1 << 27;

    /** The offsets of one record in both clusters. */
    record Match(long source, long copy) {}

    /** Counts the records with one content. */
    private static final class Equal {
        long inSource;
        long inCopy;
        long firstInCopy;
    }

    RecordSearch(Log source, Log copy) {
        this(source, copy, WINDOW);
    }

    /** The first record from this offset of the source on that the copy has too. */
    Optional<Match> first(long from) {
        Predicate<Fingerprint> isCandidate = record -> true;
        for (long next = from; ; ) {
            List<Fingerprint> candidates = new ArrayList<>();
            Map<Long, Equal> equal = new HashMap<>();
            collect(next, isCandidate, candidates, equal);
            Optional<Match> match = candidates.isEmpty() ? Optional.empty() : firstOf(candidates, equal);
            if (match.isPresent() || candidates.size() < window) {
                return match;
            }
            if (next == from) {
                isCandidate = mayBeInCopy();
            }
            next = candidates.get(window - 1).offset() + 1;
        }
    }

    private void collect(
            long from, Predicate<Fingerprint> isCandidate, List<Fingerprint> candidates, Map<Long, Equal> equal) {
        source.forEach(from, record -> {
            if (candidates.size() < window && isCandidate.test(record)) {
                candidates.add(record);
                equal.putIfAbsent(record.content(), new Equal());
            }
            Equal records = equal.get(record.content());
            if (records != null) {
                records.inSource++;
            }
        });
    }

    private Optional<Match> firstOf(List<Fingerprint> candidates, Map<Long, Equal> equal) {
        long oldest =
                candidates.stream().mapToLong(Fingerprint::timestamp).min().orElseThrow();
        copy.forEach(copy.offsetOf(oldest), record -> {
            Equal records = equal.get(record.content());
            if (records != null && records.inCopy++ == 0) {
                records.firstInCopy = record.offset();
            }
        });
        for (Fingerprint candidate : candidates) {
            Equal records = equal.get(candidate.content());
            if (records.inCopy >= records.inSource) {
                long offset = skip(records.firstInCopy, candidate.content(), records.inCopy - records.inSource);
                return Optional.of(new Match(candidate.offset(), offset));
            }
            records.inSource--;
        }
        return Optional.empty();
    }

    /** The offset of the record that follows so many equal ones in the copy. */
    private long skip(long first, long content, long count) {
        long[] offset = {first};
        long[] left = {count};
        if (count > 0) {
            copy.read(first, record -> {
                offset[0] = record.offset();
                return record.content() != content || left[0]-- > 0;
            });
        }
        return offset[0];
    }

    /** A Bloom filter. Without it, each window of records that the copy has compacted would cost a pass over both logs. */
    private Predicate<Fingerprint> mayBeInCopy() {
        int size = (int)
                Math.min(FILTER_BITS_MAX, OffsetJumps.between(copy.start(), copy.end()) * FILTER_BITS_PER_RECORD + 1);
        BitSet bits = new BitSet(size);
        copy.forEach(copy.start(), record -> bits.set(Math.floorMod(record.content(), size)));
        return record -> bits.get(Math.floorMod(record.content(), size));
    }
}
