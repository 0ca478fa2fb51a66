/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.log.batch.Record;

/** A part of a record by which subscribers are looked up. Equal fields are read once for all of them. Thread-safe. */
@FunctionalInterface
public interface RecordField {
    /** The value of a field that cannot be read, so that every subscriber has to look at the record. */
    Object UNKNOWN = new Object();

    /** The key. Its values are {@link java.nio.ByteBuffer}s. */
    RecordField KEY = record -> isUndecided(record) ? UNKNOWN : record.key();

    /** A value with {@code equals} and {@code hashCode}, or null if the record lacks the field. It may be a view of the record. */
    Object valueOf(Record record);

    /** Whether all fields of the record are {@link #UNKNOWN}. */
    static boolean isUndecided(Record record) {
        return record.headers() instanceof RecordDecoder.Attempt attempt && attempt.isUndecided();
    }
}
