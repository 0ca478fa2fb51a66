/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.SluiceSerializable;
import io.sluice.cluster.membership.GoneVotes.Process;
import java.util.Set;

/** Tells a node that has just joined which members are past their start pause ({@link Newcomers}). Its binary form, manifest N1, is that of {@link GoneVotes}. */
public record SettledNodes(int from, Set<Process> settled) implements SluiceSerializable {
    public static final String MANIFEST = "N1";

    public static byte[] encode(SettledNodes nodes) {
        return GoneVotes.encode(GoneVotes.first(nodes.from(), nodes.settled()));
    }

    /** @throws IllegalArgumentException if the bytes are no such message */
    public static SettledNodes decode(byte[] bytes) {
        GoneVotes same = GoneVotes.decode(bytes);
        return new SettledNodes(same.from(), same.gone());
    }
}
