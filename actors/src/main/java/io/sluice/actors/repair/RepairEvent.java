/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.Damage;

/** A range of a replica has turned out to be damaged, or is damaged no longer. */
public record RepairEvent(Kind kind, Damage damage) {
    /** What has happened to the range. */
    public enum Kind {
        FOUND,
        REPAIRED,
        GIVEN_UP,
        /** Retention, eviction or truncation has removed it. */
        DELETED
    }
}
