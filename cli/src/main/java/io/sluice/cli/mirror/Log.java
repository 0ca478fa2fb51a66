/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The committed records of a partition that no longer grows. Aborted records, markers and compaction leave gaps between their offsets. */
interface Log {
    long start();

    long end();

    /** An offset that no record with this timestamp, or a later one, precedes. */
    long offsetOf(long timestamp);

    /** Passes on the records from this offset to the end, for as long as {@code more} returns true. */
    void read(long from, Predicate<Fingerprint> more);

    default void forEach(long from, Consumer<Fingerprint> action) {
        read(from, record -> {
            action.accept(record);
            return true;
        });
    }

    default Optional<Fingerprint> first(long from) {
        List<Fingerprint> first = new ArrayList<>();
        read(from, record -> !first.add(record));
        return first.stream().findFirst();
    }

    /** The records from one offset up to another, which is left out. */
    default long count(long from, long to) {
        long[] count = {0};
        if (from < to) {
            read(from, record -> {
                count[0] += record.offset() < to ? 1 : 0;
                return record.offset() < to;
            });
        }
        return count[0];
    }
}
