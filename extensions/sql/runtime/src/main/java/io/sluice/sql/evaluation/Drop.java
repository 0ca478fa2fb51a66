/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

import java.util.Locale;

/** Why a query has left a row out. The labels are stored data, and appear in answers and metrics. */
public enum Drop {
    UNREADABLE,
    UNWRITABLE,
    NO_KEY,
    NO_VALUE,
    LATE,
    FUTURE,
    /** The record was deleted before the query read it. */
    RETENTION;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Such a row also counts as an error. */
    public boolean isError() {
        return this == UNREADABLE || this == UNWRITABLE;
    }
}
