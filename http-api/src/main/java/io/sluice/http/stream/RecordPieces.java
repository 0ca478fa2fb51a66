/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.stream;

import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.log.batch.Record;
import java.util.Iterator;
import java.util.List;

/** Cuts the records of an event into small pieces as they are asked for, so that a stalled client holds few bytes. */
final class RecordPieces implements Iterator<SubscriptionEvent> {
    private static final int PIECE_BYTES = 32 << 10;

    /** Null at the end, because a stream keeps its last iterator. */
    private SubscriptionEvent.Records all;

    private int from;

    private RecordPieces(SubscriptionEvent.Records all) {
        this.all = all;
    }

    static Iterable<SubscriptionEvent> of(SubscriptionEvent event) {
        return event instanceof SubscriptionEvent.Records records ? () -> new RecordPieces(records) : List.of(event);
    }

    @Override
    public boolean hasNext() {
        return all != null;
    }

    @Override
    public SubscriptionEvent next() {
        SubscriptionEvent.Records event = all;
        List<Record> rest = event.records().subList(from, event.records().size());
        List<Record> piece = rest.subList(0, DecodedBatch.fitting(rest, PIECE_BYTES));
        from += piece.size();
        all = piece.size() == rest.size() ? null : event;
        long next =
                all == null ? event.nextOffset() : piece.get(piece.size() - 1).offset() + 1;
        return new SubscriptionEvent.Records(event.topic(), event.partition(), piece, next);
    }
}
