/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.time.Duration;
import java.util.List;

/** What a node says (docs/reference/websocket.md). */
sealed interface ServerFrame {
    /** What it is about: the id that the client gave; null if it is about the socket. */
    String id();

    /** The subscription runs from there on. */
    record Subscribed(String id, Positions positions) implements ServerFrame {}

    /**
     * Records of one partition, in order.
     *
     * @param next the position behind them
     * @param bytes of the credit for bytes
     */
    record Records(String id, String topic, int partition, long next, long bytes, List<Record> records)
            implements ServerFrame {}

    /** How far the subscription is. */
    record Progress(String id, Positions positions) implements ServerFrame {}

    /** All records that existed when the subscription began have been sent. */
    record CaughtUp(String id, Positions positions) implements ServerFrame {}

    /** Offsets that are left out. */
    record GapNotice(String id, Gap gap) implements ServerFrame {}

    /**
     * What was wrong.
     *
     * @param records of a frame of which some records were appended; else none
     */
    record Error(String id, String code, String message, boolean fatal, List<Placed> records) implements ServerFrame {}

    /** The node closes the socket. */
    record Bye(String reason, boolean reconnect, List<String> to) implements ServerFrame {
        @Override
        public String id() {
            return null;
        }
    }

    /**
     * What became of one record that was to be produced.
     *
     * @param offset {@link Record#NO_OFFSET} if nobody knows it any more
     * @param duplicate it was there already
     * @param error null if it was appended
     */
    record Placed(int partition, long offset, boolean duplicate, String error) {}

    /** All records of a frame were appended. */
    record Produced(String id, List<Placed> records) implements ServerFrame {}

    /** Records of a queue, with the delivery count of each. */
    record Deliveries(Records records, List<Integer> counts, Duration lock) implements ServerFrame {
        @Override
        public String id() {
            return records.id();
        }
    }

    /** The oldest unanswered acknowledgement has taken effect. */
    record Acked(String id) implements ServerFrame {}

    /**
     * A query runs.
     *
     * @param run null for a lookup, whose positions mean nothing
     */
    record Columns(String id, List<Row.Column> columns, String run, long position) implements ServerFrame {}

    /** A row as it is sent. Its key may be null. */
    record RowValues(List<?> values, String key, boolean deleted) {}

    /** Rows of a query, the position after them, and their cost in credit. */
    record Rows(String id, List<RowValues> rows, long position, long bytes) implements ServerFrame {}

    /** A query has no more rows. */
    record End(String id) implements ServerFrame {}

    /** The session of the socket ends soon. */
    record Expiring() implements ServerFrame {
        @Override
        public String id() {
            return null;
        }
    }
}
