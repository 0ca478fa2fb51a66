/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.plural;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Compares a partition with its copy. Each cluster applies retention and compaction at its own time, which is no difference.
 *
 * @param keysMax how many keys of a compacted partition it holds at once; more keys take more passes
 */
record Verification(RecordSearch search, int keysMax) {
    private static final int KEYS_MAX = 1_000_000;

    /** @param compared records, or keys of a compacted partition */
    record Result(long compared, Optional<String> difference) {}

    /** Depends on the order of the records. */
    private static final class Checksum {
        long records;
        long value;

        static Checksum of(Log log, long from) {
            Checksum sum = new Checksum();
            log.forEach(from, record -> {
                sum.records++;
                sum.value = Long.rotateLeft(sum.value * 0x9E3779B97F4A7C15L, 29) + record.content();
            });
            return sum;
        }
    }

    Verification(RecordSearch search) {
        this(search, KEYS_MAX);
    }

    /** Both must have the same records in the same order, from the first on that both still have. */
    Result records() {
        Log source = search.source();
        Log copy = search.copy();
        RecordSearch.Match first =
                search.first(source.start()).orElse(new RecordSearch.Match(source.end(), copy.end()));
        Checksum original = Checksum.of(source, first.source());
        Checksum copied = Checksum.of(copy, first.copy());
        long onlyInSource = source.count(source.start(), first.source());
        long onlyInCopy = copy.count(copy.start(), first.copy());
        // Retention has deleted at most as many records as the start offset says, and the side that is ahead has none.
        boolean isRetention =
                onlyInSource <= copy.start() && onlyInCopy <= source.start() && (onlyInSource == 0 || onlyInCopy == 0);
        if (isRetention && original.records == copied.records && original.value == copied.value) {
            return new Result(original.records, Optional.empty());
        }
        long inSource = onlyInSource + original.records;
        long inCopy = onlyInCopy + copied.records;
        return different(
                inSource == inCopy
                        ? "the checksums differ"
                        : "the source has " + plural(inSource, "record") + ", and the copy has "
                                + plural(inCopy, "record"));
    }

    /**
     * Both must have the same last record for each key.
     *
     * @param expires whether retention applies too
     */
    Result keys(boolean expires) {
        return keys(expires, 0, 0);
    }

    /** Of the keys whose hashes end with these bits. */
    private Result keys(boolean expires, int bits, long suffix) {
        Optional<Result> result = compare(expires, key -> (key & ((1L << bits) - 1)) == suffix);
        if (result.isPresent()) {
            return result.get();
        }
        Result even = keys(expires, bits + 1, suffix);
        if (even.difference().isPresent()) {
            return even;
        }
        Result odd = keys(expires, bits + 1, suffix | (1L << bits));
        return new Result(even.compared() + odd.compared(), odd.difference());
    }

    /** Empty if there are too many keys. */
    private Optional<Result> compare(boolean expires, LongPredicate keys) {
        Map<Long, Long> original = lastValues(search.source(), keys);
        if (original.size() > keysMax) {
            return Optional.empty();
        }
        Map<Long, Long> copied = lastValues(search.copy(), keys);
        if (copied.size() > keysMax) {
            return Optional.empty();
        }
        if (expires && search.copy().start() > 0) {
            original.keySet().retainAll(copied.keySet());
        }
        if (expires && search.source().start() > 0) {
            copied.keySet().retainAll(original.keySet());
        }
        return Optional.of(
                original.equals(copied)
                        ? new Result(original.size(), Optional.empty())
                        : different("the last value of a key differs"));
    }

    private Map<Long, Long> lastValues(Log log, LongPredicate keys) {
        Map<Long, Long> values = new HashMap<>();
        log.read(log.start(), record -> {
            if (keys.test(record.key())) {
                values.compute(record.key(), (key, old) -> record.isTombstone() ? null : record.content());
            }
            return values.size() <= keysMax;
        });
        return values;
    }

    private static Result different(String how) {
        return new Result(0, Optional.of(how));
    }
}
