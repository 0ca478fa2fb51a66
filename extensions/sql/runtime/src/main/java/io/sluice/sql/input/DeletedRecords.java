/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

/** What a query does when records of a source were deleted before it read them. */
public enum DeletedRecords {
    /** It fails with an {@link OvertakenException}, because its results would be wrong. */
    STOP,
    /** The user has resumed it after that, so it counts and skips those at its start. */
    SKIP_AT_START,
    /** It is a live query or a lookup, which shows the topic as it is. */
    SKIP
}
