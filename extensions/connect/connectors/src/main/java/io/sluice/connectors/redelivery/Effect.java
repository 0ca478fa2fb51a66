/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

/** What a record would do to the target, with the sink's present settings. */
sealed interface Effect {
    record Writes(Row row) implements Effect {}

    record Truncates(String table) implements Effect {}

    /** A transformation or a setting leaves the record out. */
    record Nothing() implements Effect {}

    record Unreadable(String reason) implements Effect {}
}
