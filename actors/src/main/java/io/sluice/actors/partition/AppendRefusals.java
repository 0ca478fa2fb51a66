/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;

/** The refusals whose code in Kafka's protocol does not tell whether the records were written. */
public final class AppendRefusals {
    static final AppendResult DISK_FULL = new AppendResult.Rejected(
            ErrorCode.KAFKA_STORAGE_ERROR, "the broker's disk is full: retry when it has free space");

    static final AppendResult REPLICA_DISK_FULL = new AppendResult.Rejected(
            ErrorCode.KAFKA_STORAGE_ERROR,
            "the partition needs a replica whose disk is full: retry when it has free space");

    static final AppendResult LEAD_ENDED = new AppendResult.Rejected(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            "written, but the leader changed before enough replicas had confirmed it");

    private AppendRefusals() {}

    /** The same result with a code that does tell, for clients that do not speak Kafka's protocol. */
    public static AppendResult unambiguous(AppendResult result) {
        if (result instanceof AppendResult.Rejected rejected) {
            if (result.equals(LEAD_ENDED)) {
                return new AppendResult.Rejected(ErrorCode.REQUEST_TIMED_OUT, rejected.message());
            } else if (result.equals(DISK_FULL) || result.equals(REPLICA_DISK_FULL)) {
                return new AppendResult.Rejected(ErrorCode.NOT_ENOUGH_REPLICAS, rejected.message());
            }
        }
        return result;
    }
}
