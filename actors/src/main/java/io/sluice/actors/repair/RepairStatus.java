/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.Damage;
import java.util.List;

/**
 * The damage of one replica, and how its repair stands.
 *
 * @param awaited the brokers that could not be asked, and perhaps {@link RepairCore#STORE}. It has the replica's own
 *     broker if that could not write the copy
 */
public record RepairStatus(State state, List<Damage> damage, List<Integer> awaited) {
    public static final RepairStatus HEALTHY = new RepairStatus(State.HEALTHY, List.of(), List.of());

    /** The replica keeps trying in all states but the first. */
    public enum State {
        HEALTHY,
        REPAIRING,
        /** A source that may have a copy has not answered. */
        WAITING,
        /** All sources have answered, and none has a copy. */
        NO_GOOD_COPY
    }
}
