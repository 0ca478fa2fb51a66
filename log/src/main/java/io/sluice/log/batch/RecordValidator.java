/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.batch;

/** A rule for the contents of records, which the log itself does not know. It runs in the walk that checks a batch. */
@FunctionalInterface
public interface RecordValidator {
    /** Why the record is refused, in one line; null if it is valid. */
    String problem(RecordView record);
}
