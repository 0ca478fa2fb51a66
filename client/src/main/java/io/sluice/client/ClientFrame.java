/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.List;
import java.util.Map;

/** What a client says (docs/reference/websocket.md). */
sealed interface ClientFrame {
    /** Begins a subscription. */
    record Begin(String id, Subscribe what, StartFrom from, long creditRecords, long creditBytes, boolean queue)
            implements ClientFrame {
        Begin(String id, Subscribe what, StartFrom from, long creditRecords, long creditBytes) {
            this(id, what, from, creditRecords, creditBytes, false);
        }
    }

    /** Begins or resumes a SQL query. */
    record Query(String id, Map<String, Object> fields) implements ClientFrame {}

    /** Accepts, releases, rejects or renews one record of a queue. Only a release may have a delay; otherwise it is null. */
    record Ack(String id, String topic, int partition, long offset, String outcome, Long delayMs)
            implements ClientFrame {}

    /** Ends a worker. No program has got the records that it has not acknowledged. */
    record Leave(String id) implements ClientFrame {}

    /** Extends the session of the socket. */
    record Authenticate(String ticket) implements ClientFrame {}

    /** Grants more. */
    record Credit(String id, long records, long bytes) implements ClientFrame {}

    /** Of a group: processed up to there. */
    record Commit(String id, Positions positions) implements ClientFrame {}

    /**
     * Appends records to one topic.
     *
     * @param producer null for one whose records may be doubled
     * @param sequence of the first record, if there is a name
     */
    record Produce(String id, String topic, Acks acks, String producer, long sequence, List<Record> records)
            implements ClientFrame {}
}
