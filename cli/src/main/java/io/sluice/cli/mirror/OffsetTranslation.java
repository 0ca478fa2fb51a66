/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Translates the offset of a group, so that its next record in the copy is the one that it would have read next in the source. The copy must be
 * complete.
 *
 * @param lastCopied the source's offset of the last record that the mirror has copied, or -1
 */
record OffsetTranslation(RecordSearch search, boolean compacts, long lastCopied) {
    /**
     * Where the group continues.
     *
     * @param expired unread records that the source still has, but the copy's retention has deleted
     * @param repeated if it is not exact, about how many records the group will read again
     */
    record Result(long offset, boolean isExact, long expired, long repeated) {}

    /** @param cautious an offset in the copy that is not too late */
    Result translate(long offset, long cautious) {
        Log source = search.source();
        Log copy = search.copy();
        Optional<RecordSearch.Match> next = search.first(offset);
        if (next.isPresent()) {
            long missing = compacts ? 0 : source.count(offset, next.get().source());
            if (missing == 0 || isFirstAfterRetention(next.get().copy())) {
                return new Result(next.get().copy(), true, missing, 0);
            }
        } else if (copy.first(copy.start()).isEmpty()) {
            return new Result(copy.end(), true, compacts ? 0 : source.count(offset, source.end()), 0);
        } else {
            OptionalLong end = endOfCopy();
            if (end.isPresent()) {
                return new Result(end.getAsLong(), true, 0, 0);
            }
        }
        long kept = Math.max(copy.start(), Math.min(copy.end(), cautious));
        return new Result(
                kept, false, 0, Math.max(0, copy.count(kept, copy.end()) - source.count(offset, source.end())));
    }

    /** Where the mirror's records end. A producer that has moved early may have written more. */
    private OptionalLong endOfCopy() {
        Log copy = search.copy();
        if (lastCopied < 0) {
            return OptionalLong.of(copy.start());
        }
        Optional<Fingerprint> last = search.source().first(lastCopied);
        Optional<RecordSearch.Match> match = search.first(lastCopied);
        if (match.isPresent()) {
            // Past the marker, or the group would seem to lag.
            return OptionalLong.of(
                    copy.first(match.get().copy() + 1).map(Fingerprint::offset).orElse(copy.end()));
        }
        boolean isCleanedUp = last.isEmpty() || (compacts && last.get().isTombstone());
        return isCleanedUp ? OptionalLong.of(copy.end()) : OptionalLong.empty();
    }

    private boolean isFirstAfterRetention(long offset) {
        Log copy = search.copy();
        return copy.start() > 0 && copy.first(copy.start()).orElseThrow().offset() == offset;
    }
}
