/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import java.io.IOException;

/** Plausible mistakes in finding and repairing damage. Those without rules of their own are planted in the simulation. */
public enum RepairMistake {
    NONE,
    KEEPS_NO_LIST_OF_SEGMENTS,
    DOES_NOT_FORCE_THE_LIST,
    READS_WITHOUT_A_CHECK,
    REPLICATES_WITHOUT_A_CHECK,
    REPLICATES_GAPS_WITHOUT_A_CHECK,
    LEARNS_EPOCHS_FROM_BATCHES,
    DELETES_A_DAMAGED_SEGMENT_FIRST,
    ASKS_ONLY_ONE_REPLICA,
    VOUCHES_FOR_MORE_THAN_IT_HAS_READ,
    GIVES_UP_WHAT_ANY_SOURCE_LACKS,
    GIVES_UP_WITHOUT_ALL_ANSWERS;

    /** The product's class, with this mistake if it is one in the rules. */
    public Repairs repairs(RepairHost host, RepairableLog log) {
        RepairMistake mistake = this;
        return new Repairs(host, host.self(), log, new RepairRules() {
            @Override
            VerifiedBatches read(LogView source, long from, long to, int maxBytes) throws IOException {
                VerifiedBatches piece = super.read(source, from, to, maxBytes);
                return mistake == VOUCHES_FOR_MORE_THAN_IT_HAS_READ ? new VerifiedBatches(piece.batches(), to) : piece;
            }

            @Override
            long missingEnd(long soFar, long lackedByNext) {
                return mistake == GIVES_UP_WHAT_ANY_SOURCE_LACKS
                        ? Math.max(soFar, lackedByNext)
                        : super.missingEnd(soFar, lackedByNext);
            }

            @Override
            boolean preventsGivingUp(RepairAnswer.Unknown source) {
                return mistake != GIVES_UP_WITHOUT_ALL_ANSWERS && super.preventsGivingUp(source);
            }
        });
    }
}
