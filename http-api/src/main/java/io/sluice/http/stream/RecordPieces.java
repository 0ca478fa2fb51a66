/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.stream;

import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.index.Selections;
import io.sluice.log.batch.Record;
import java.util.Iterator;
import java.util.List;

/** Cuts the records of an event into small pieces as they are asked for, so that a stalled client holds few bytes. */
final class RecordPieces implements Iterator<SubscriptionEvent> {
    private static final int PIECE_BYTES = 8 << 10;

    private final boolean copies;

    /** Null at the end, because a stream keeps its last iterator. */
    private SubscriptionEvent.Records all;

    private int from;

    private RecordPieces(SubscriptionEvent.Records all, boolean copies) {
        this.all = all;
        this.copies = copies;
    }

    /** @param copies whether the pieces get copies, which keep no batch in memory. A decoder has made them already */
    static Iterable<SubscriptionEvent> of(SubscriptionEvent event, boolean copies) {
        return event instanceof SubscriptionEvent.Records records
                ? () -> new RecordPieces(records, copies)
                : List.of(event);
    }

    @Override
    public boolean hasNext() {
        return all != null;
    }

    @Override
    public SubscriptionEvent next() {
        SubscriptionEvent.Records event = all;
        List<Record> rest = event.records().subList(from, event.records().size());
        List<Record> piece = rest.subList(0, DecodedBatch.fitting(rest, PIECE_BYTES)).stream()
                .map(record -> copies ? Selections.copy(record) : record)
                .toList();
        from += piece.size();
        all = piece.size() == rest.size() ? null : event;
        long next =
                all == null ? event.nextOffset() : piece.get(piece.size() - 1).offset() + 1;
        return new SubscriptionEvent.Records(event.topic(), event.partition(), piece, next);
    }
}
