/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.Damage;
import java.util.List;
import java.util.function.Consumer;

/** An operator's order to give up what is missing in [from, to), and what has been given up for it so far. */
record GivingUp(long from, long to, Consumer<GiveUpResult> reply, List<Damage> givenUp) {
    /** Only the ends of a missing range are known to be borders of batches. */
    boolean covers(RepairCore.Missing missing) {
        return from <= missing.from() && missing.to() <= to;
    }

    /** @param refusal null if no damage remains in the range */
    void answer(String refusal) {
        reply.accept(new GiveUpResult(List.copyOf(givenUp), refusal));
    }
}
