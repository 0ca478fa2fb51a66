/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.source;

import io.sluice.sql.type.RowException;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A record of a source, as a query has read it.
 *
 * @param values null for a null value
 * @param failure why it can't be read, or null
 * @param isFuture whether its time is too far ahead of the clock to be believed
 * @param validTime the time to which it moves its partition; -1 if it moves nothing
 */
public record SourceRow(
        ConsumerRecord<byte[], byte[]> record,
        Key key,
        Object[] values,
        long time,
        Failure failure,
        boolean isFuture,
        long validTime) {
    /** @param inKey false for the value or the time */
    public record Failure(String reason, boolean inKey) {}

    /** @param latest the latest time that is believed */
    public static SourceRow read(ConsumerRecord<byte[], byte[]> record, SourceReader reader, long latest) {
        boolean inKey = true;
        try {
            Key key = reader.key(record.key());
            inKey = false;
            Object[] values = reader.value(record.value());
            long time = reader.time(key, values, record.timestamp());
            if (values != null) {
                reader.complete(values, key, time, record.partition(), record.offset(), record.headers());
            }
            // The timestamp of a null value may be years from the times in the column of the others.
            boolean isValid = time <= latest && (values != null || !reader.hasTimeInValue());
            return new SourceRow(record, key, values, time, null, time > latest, isValid ? time : -1);
        } catch (RowException unreadable) {
            return new SourceRow(record, null, null, -1, new Failure(unreadable.getMessage(), inKey), false, -1);
        }
    }

    public String place() {
        return SourceReader.place(record.topic(), record.partition(), record.offset());
    }
}
