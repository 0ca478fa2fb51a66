/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

/** What an aggregate reads. It decides the layout of the state. */
public enum InputKind {
    STREAM,
    /** Its rows are also taken back. */
    TABLE,
    /** The same, in a plan whose stored sums are rounded and do not count their rows. */
    ROUNDED_TABLE
}
