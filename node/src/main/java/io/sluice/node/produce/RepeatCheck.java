/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.ErrorCode;
import io.sluice.log.batch.Record;
import io.sluice.log.producer.Sequences;
import io.sluice.node.produce.ProducerLog.Content;
import io.sluice.node.produce.ProducerLog.Header;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which records of a named producer a partition already has. A used number alone proves nothing, because a producer that restarts may give it to
 * another record. So a record is a repeat only if the log has the same record in the right place.
 *
 * <p>A header has the number of the first record only. The others lie anywhere before the next batch, since the numbers between went to other partitions. Where
 * the records do not begin or end with the batch, their place in it is found by their content:
 *
 * <pre>
 *   stored   [3 . . . .] [17] [20 . .] [31]       each append ends with a batch of one record
 *   sent          8 9 14  17   20 22              repeats: the end of one batch, a whole one, the start of one
 *   sent                          22 27 31  34    three repeats, and 34 is new
 * </pre>
 *
 * One for each lookup.
 */
final class RepeatCheck {
    /** So many comparisons cost about as much as reading a header. */
    static final int COMPARISONS_PER_STEP = 256;

    private static final String WHAT_TO_DO = " Ask where to continue, or use a new name.";

    private final ProducerLog log;
    private final boolean gapless;
    private final List<Fingerprint> sent;

    RepeatCheck(ProducerLog log, ProducerLookup lookup) {
        this.log = log;
        this.gapless = lookup.gapless();
        this.sent = lookup.records();
    }

    /**
     * Where the first of the records are. Those after them are new.
     *
     * @throws ProduceException if one is neither a repeat nor new, or if that cannot be decided
     */
    List<AppendOutcome.Batch> repeated() throws IOException {
        Header last = log.last();
        if (sent.isEmpty() && !isGapless(last)) {
            throw lastNumberUnknown(log.last());
        } else if (sent.isEmpty() || place(0, last) >= last.count()) {
            return List.of();
        }
        List<Header> stored =
                log.covering(sent.get(0).sequence(), sent.get(sent.size() - 1).sequence());
        List<AppendOutcome.Batch> repeated = new ArrayList<>();
        int first = 0;
        for (int i = 0; first < sent.size(); i++) {
            if (i == stored.size()) {
                throw notInLog(first);
            }
            Header batch = stored.get(i);
            if (i == 0 ? place(first, batch) < 0 : place(first, batch) != 0) {
                throw notInLog(first);
            }
            AppendOutcome.Batch found = find(first, batch, span(first, stored, i));
            repeated.add(found);
            first += found.records();
            if (batch.equals(last)) {
                break;
            }
        }
        return repeated;
    }

    private boolean isGapless(Header batch) {
        return gapless || batch.count() == 1;
    }

    /** The number of a sent record, counted from the first number of a batch. */
    private int place(int record, Header batch) {
        return Sequences.difference(batch.sequence(), sent.get(record).sequence());
    }

    /** How many numbers, from its first one on, the records of a stored batch can have. */
    private int span(int first, List<Header> stored, int index) {
        Header batch = stored.get(index);
        if (isGapless(batch)) {
            return batch.count();
        } else if (index + 1 < stored.size()) {
            return Sequences.difference(batch.sequence(), stored.get(index + 1).sequence());
        } else if (place(first, batch) == 0 && first + batch.count() <= sent.size()) {
            return place(first + batch.count() - 1, batch) + 1;
        }
        // The rest of the batch would look new when it comes again, and be written twice.
        throw lastNumberUnknown(log.last());
    }

    /** Compares the records from {@code first} on that lie within the span of a batch. */
    private AppendOutcome.Batch find(int first, Header batch, int span) throws IOException {
        int count = 0;
        while (first + count < sent.size() && place(first + count, batch) < span) {
            count++;
        }
        if (count == 0) {
            throw notInLog(first);
        }
        // Each stored record before or after these needs a number of its own.
        int numbersBefore = place(first, batch);
        int numbersAfter = first + count < sent.size() ? 0 : span - 1 - place(first + count - 1, batch);
        int others = batch.count() - count;
        int lowest = Math.max(Math.min(1, numbersBefore), others - numbersAfter);
        int highest = Math.min(numbersBefore, others);

        Content content = log.read(batch);
        List<Fingerprint> stored = fingerprints(content);
        int found = -1;
        for (int at = lowest; at <= highest; at++) {
            if (matches(log, sent.subList(first, first + count), stored, at)) {
                if (found >= 0) {
                    // Equal records: they are there, but their offsets are not certain.
                    return new AppendOutcome.Batch(count, -1, true);
                }
                found = at;
            }
        }
        if (found < 0) {
            throw stored.contains(null) ? notInLog(first) : different(first);
        }
        return new AppendOutcome.Batch(count, batch.baseOffset() + found, true);
    }

    /** Without numbers, and without times that are the broker's. */
    static List<Fingerprint> fingerprints(Content content) {
        List<Fingerprint> fingerprints = new ArrayList<>();
        for (Record record : content.records()) {
            fingerprints.add(
                    record == null
                            ? null
                            : new Fingerprint(
                                    -1,
                                    content.logAppendTime() ? ProducerRecord.NOW : record.timestampMs(),
                                    Fingerprint.digest(record.key(), record.value(), record.headers())));
        }
        return fingerprints;
    }

    static boolean matches(ProducerLog log, List<Fingerprint> records, List<Fingerprint> stored, int at) {
        int same = 0;
        while (same < records.size() && records.get(same).isSameRecord(stored.get(at + same))) {
            same++;
        }
        log.spend(same / COMPARISONS_PER_STEP);
        return same == records.size();
    }

    private ProduceException different(int record) {
        return refusal("The producer has already written other records with the numbers from "
                + sent.get(record).sequence() + " on." + WHAT_TO_DO);
    }

    private ProduceException notInLog(int record) {
        return refusal("The producer is past number " + sent.get(record).sequence()
                + ", but the partition does not have the records from there on: they were deleted or never written."
                + WHAT_TO_DO);
    }

    static ProduceException lastNumberUnknown(Header last) {
        return refusal("The number of the producer's last record is unknown: an earlier version wrote its last frame,"
                + " or a failover cut it short. Send the frame that contains number "
                + last.sequence() + " again as a whole, or use a new name.");
    }

    private static ProduceException refusal(String message) {
        return new ProduceException(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, message);
    }
}
