/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A log in memory. Each of its records knows where it comes from, which the code under test cannot see. */
record ListLog(long start, long end, List<Stored> records, AtomicLong passes) implements Log {
    /** @param value negative for a tombstone */
    record Stored(long offset, long origin, int key, int value, long timestamp) {
        Stored at(long other) {
            return new Stored(other, origin, key, value, timestamp);
        }

        Fingerprint fingerprint() {
            long content = ((key * 1_000_003L + value) * 1_000_003L + timestamp) * 0x9E3779B97F4A7C15L;
            return new Fingerprint(offset, timestamp, key * 31L, content, value < 0);
        }
    }

    ListLog(long start, long end, List<Stored> records) {
        this(start, end, records, new AtomicLong());
    }

    /** Records with these values from offset 0 on, each with its value as the key. */
    static ListLog of(int... values) {
        return new ListLog(
                0,
                values.length,
                IntStream.range(0, values.length)
                        .mapToObj(i -> new Stored(i, i, values[i], values[i], 0))
                        .toList());
    }

    @Override
    public long offsetOf(long timestamp) {
        return records.stream()
                .filter(record -> record.timestamp() >= timestamp)
                .mapToLong(Stored::offset)
                .findFirst()
                .orElse(start);
    }

    @Override
    public void read(long from, Predicate<Fingerprint> more) {
        passes.incrementAndGet();
        for (Stored record : records) {
            if (record.offset() >= from && !more.test(record.fingerprint())) {
                return;
            }
        }
    }

    /** Retention. */
    ListLog from(long offset) {
        return new ListLog(
                offset,
                end,
                records.stream().filter(record -> record.offset() >= offset).toList());
    }

    /** Removes the records before {@code cleaned} that another before {@code seen} replaces, and the tombstones before {@code expired}. */
    ListLog compacted(long expired, long cleaned, long seen) {
        Map<Integer, Long> last = new HashMap<>();
        records.stream()
                .filter(record -> record.offset() < seen)
                .forEach(record -> last.put(record.key(), record.offset()));
        return new ListLog(
                start,
                end,
                records.stream()
                        .filter(record -> record.offset() >= cleaned || last.get(record.key()) == record.offset())
                        .filter(record -> record.offset() >= expired || record.value() >= 0)
                        .toList());
    }
}
