/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

/** What a query is planned for. */
public enum Purpose {
    /** It writes a stream or table, so it must select its key. */
    PERSISTENT,
    /** The same, in place of a query that {@link Plan#isPartitioned is partitioned}, whose state it takes over. */
    PARTITIONED,
    /** It sends changes to a reader. */
    LIVE,
    /** It reads the rows that one stream or table has now. */
    LOOKUP
}
