/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import io.sluice.actors.replication.ReplicaKey;
import java.util.List;

/**
 * A call between the coordinator of a cut and a node that leads partitions.
 *
 * @param partitions empty except in {@link Step#PREPARE}, so that the messages of the pause are small
 */
record CutRequest(Step step, CutId cut, List<ReplicaKey> partitions) {
    /** Each takes 20 bytes of a message. */
    static final int PARTITIONS_MAX = 1_000;

    enum Step {
        /** Drop any earlier cut. */
        BEGIN(0),
        /** Pin these logs while writes go on. */
        PREPARE(1),
        /** Hold writes back, and pin what is new. */
        PAUSE(2),
        /** Let writes go on; fails if they already do. */
        RESUME(3),
        /** Wait until what is pinned is committed, and the replicas have confirmed their leaders. */
        CONFIRM(4),
        /** Remove the pins. */
        RELEASE(5),
        /** To the coordinator; fails if it no longer needs the cut. */
        RENEW(6);

        final int code;

        Step(int code) {
            this.code = code;
        }
    }

    CutRequest(Step step, CutId cut) {
        this(step, cut, List.of());
    }
}
