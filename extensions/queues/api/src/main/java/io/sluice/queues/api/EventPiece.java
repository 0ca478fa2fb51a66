/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import akka.util.ByteString;
import io.sluice.log.batch.Record;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of the events of a delivery. The connection buffers a few elements. As small copies they hold little, and its
 * demand tells which events have left.
 *
 * @param lastOffset of the last record whose event is complete with this piece; -1 if none is yet
 */
record EventPiece(ByteString bytes, long lastOffset) {
    private static final int BYTES_MAX = 16 << 10;
    private static final int LINE_FEEDS_PER_EVENT = 2;

    static List<EventPiece> cut(ByteString events, List<Record> records) {
        List<EventPiece> pieces = new ArrayList<>();
        int lineFeeds = 0;
        for (int from = 0; from < events.length(); from += BYTES_MAX) {
            byte[] bytes = events.slice(from, from + BYTES_MAX).toArray();
            for (byte each : bytes) {
                lineFeeds += each == '\n' ? 1 : 0;
            }
            int complete = lineFeeds / LINE_FEEDS_PER_EVENT;
            pieces.add(new EventPiece(
                    ByteString.fromArrayUnsafe(bytes),
                    complete == 0 ? -1 : records.get(complete - 1).offset()));
        }
        return pieces;
    }
}
