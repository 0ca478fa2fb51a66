/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

/** Where a query reports what cost it a value or a row. Several threads may call it. */
public interface Problems {
    /** For an expression that is evaluated a second time. */
    Problems IGNORED = new Problems() {
        @Override
        public void error(String place, String reason) {
            // The first evaluation has reported it.
        }

        @Override
        public void overflow() {
            // The first evaluation has counted it.
        }
    };

    /** @param place the expression, or the topic, partition and offset of the record */
    void error(String place, String reason);

    /** A number did not fit its type. An {@link #error} follows. */
    void overflow();

    /** The row continues, but its result may not be what was meant. */
    default void warning(String place, String reason) {
        error(place, reason);
    }

    /** @param data the key or value that could not be read */
    default void unreadable(String place, String reason, String topic, boolean isKey, byte[] data) {
        dropped(Drop.UNREADABLE, 1, place, reason);
    }

    /** Rows are left out of the result. */
    default void dropped(Drop cause, long rows, String place, String reason) {
        error(place, reason);
    }
}
