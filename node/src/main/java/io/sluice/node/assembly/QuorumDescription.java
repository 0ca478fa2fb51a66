/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.node.Node.Quorum;
import io.sluice.node.Node.QuorumReplica;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Describes the replicas of the metadata from what their leader reports. */
public final class QuorumDescription {
    private QuorumDescription() {}

    /** A follower that has everything has it now; of one that has not it is unknown since when. */
    public static Quorum of(ControllerRequest.QuorumState state, long nowMs) {
        Map<Integer, Long> ends = new HashMap<>();
        state.followers().forEach(follower -> ends.put(follower.broker(), follower.logEnd()));
        ends.put(state.leader(), state.logEnd());
        Function<Integer, QuorumReplica> replica = broker -> {
            long end = ends.getOrDefault(broker, -1L);
            boolean leads = broker == state.leader();
            return new QuorumReplica(
                    broker, end, leads || end < 0 ? -1 : nowMs, leads || end >= state.logEnd() ? nowMs : -1);
        };
        return new Quorum(
                state.error(),
                state.leader(),
                state.leaderEpoch(),
                state.highWatermark(),
                state.voters().stream().map(replica).toList(),
                ends.keySet().stream()
                        .filter(broker -> broker >= 0 && !state.voters().contains(broker))
                        .sorted()
                        .map(replica)
                        .toList());
    }
}
