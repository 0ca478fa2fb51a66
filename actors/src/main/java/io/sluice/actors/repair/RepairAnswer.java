/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.VerifiedBatches;

/** What a source says to a {@link RepairRequest.Read}. */
public sealed interface RepairAnswer {
    /**
     * All batches from the requested offset up to the end of the piece.
     *
     * @param mayLead whether the source is a replica that knows of no damage of its own
     */
    record Copy(VerifiedBatches piece, boolean mayLead) implements RepairAnswer {}

    /** The source has no good copy from the requested offset up to this one. */
    record Lacks(long endOffset) implements RepairAnswer {}

    /** The source may have a copy, but it can't be had now. */
    enum Unknown implements RepairAnswer {
        /** Its broker is not in the cluster, or its log is offline. */
        AWAY,
        /** It is there, but can't answer now. */
        BUSY,
        /** Its compaction is so far ahead or behind that its copy could bring deleted records back. */
        UNFIT
    }
}
