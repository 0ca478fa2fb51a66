/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

/** What the runs must reach. A simulation in which nothing happens proves nothing. */
enum Occurrence {
    TERM,
    COMMITTED_OFFSET,
    COMPACTION,
    CHANGED_BYTE,
    MOVED_BATCH,
    LOST_SEGMENT,
    SHORTENED_SEGMENT,
    FAULT_THAT_LEAVES_ONE_COPY,
    ALL_REPLICAS_DAMAGED,
    REFUSED_READ,
    REFUSED_FETCH,
    HAND_OVER,
    CRASH_DURING_A_REPAIR,
    REPAIRED_RANGE,
    GIVEN_UP_RANGE,
    /** Too rare for a short series of runs. */
    UNDECIDABLE_RANGE
}
