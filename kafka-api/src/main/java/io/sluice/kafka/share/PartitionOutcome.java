/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.leader.Fetched;
import io.sluice.cluster.leadership.Leadership;
import io.sluice.log.ErrorCode;

/** What a response says about one partition. */
final class PartitionOutcome {
    final ShareKey key;

    /** Set on the partition's thread. */
    volatile ShareResponse acknowledged = ShareResponse.Done.OK;

    Fetched fetched = Fetched.NOTHING;
    Leadership newLeader = Leadership.NONE;

    PartitionOutcome(ShareKey key) {
        this.key = key;
    }

    boolean hasMoved() {
        return acknowledged.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER
                || fetched.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }
}
