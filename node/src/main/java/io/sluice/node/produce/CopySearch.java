/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.ErrorCode;
import io.sluice.log.producer.Sequences;
import io.sluice.node.produce.ProducerLog.Header;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Searches a log for records that a {@link RestartCheck} doubts. An equal record is no proof of a repeat here, so the
 * records cannot be skipped: the producer is refused. One for each lookup.
 */
final class CopySearch {
    private final ProducerLog log;
    private final List<Fingerprint> sent;

    /** @param sent at least one, in rising order */
    CopySearch(ProducerLog log, List<Fingerprint> sent) {
        this.log = log;
        this.sent = sent;
    }

    /** @throws ProduceException if a record is in a batch that can hold its number */
    void refuseCopies() throws IOException {
        List<Header> stored =
                log.covering(sent.get(0).sequence(), sent.get(sent.size() - 1).sequence());
        int from = 0;
        for (int i = 0; i < stored.size(); i++) {
            Header batch = stored.get(i);
            from = firstFrom(from, batch.sequence());
            int to = sent.size();
            if (batch.count() == 1) {
                to = firstFrom(from, Sequences.plus(batch.sequence(), 1));
            } else if (i + 1 < stored.size()) {
                to = firstFrom(from, stored.get(i + 1).sequence());
            }
            if (from < to) {
                compare(batch, sent.subList(from, to));
            }
        }
    }

    /** The place of the first sent record from {@code start} on whose number is not below {@code sequence}. */
    private int firstFrom(int start, int sequence) {
        int place = start;
        while (place < sent.size()
                && Sequences.difference(sequence, sent.get(place).sequence()) < 0) {
            place++;
        }
        return place;
    }

    private void compare(Header batch, List<Fingerprint> records) throws IOException {
        Map<Long, List<Fingerprint>> byDigest = RepeatCheck.fingerprints(log.read(batch)).stream()
                .filter(Objects::nonNull)
                .collect(Collectors.groupingBy(Fingerprint::digest));
        for (Fingerprint record : records) {
            List<Fingerprint> similar = byDigest.getOrDefault(record.digest(), List.of());
            log.spend(similar.size() / RepeatCheck.COMPARISONS_PER_STEP);
            if (similar.stream().anyMatch(record::isSameRecord)) {
                throw new ProduceException(
                        ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                        "Record number " + record.sequence() + " seems to be written already, but partitions were"
                                + " added since, or its partition has forgotten the producer. Ask where to continue"
                                + " and start at 'next', or use a new name.");
            }
        }
    }

    /** @throws ProduceException if the records begin with the rest of the producer's last batch, or a part of it */
    void refuseRestOfLastBatch() throws IOException {
        List<Fingerprint> stored = RepeatCheck.fingerprints(log.read(log.last()));
        List<Fingerprint> kept = stored.stream().filter(Objects::nonNull).toList();
        if (kept.stream().distinct().count() < kept.size()) {
            // This producer sends equal records, so one more is no sign of a restart.
            return;
        }
        for (int at = 1; at < stored.size(); at++) {
            List<Fingerprint> overlap = sent.subList(0, Math.min(sent.size(), stored.size() - at));
            if (RepeatCheck.matches(log, overlap, stored, at)) {
                throw RepeatCheck.lastNumberUnknown(log.last());
            }
        }
    }
}
