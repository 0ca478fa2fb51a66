/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionException.Code;
import io.sluice.log.batch.Record;

/** The reasons for which a snapshot ends. None of them quotes a record. */
final class SnapshotFailures {
    private SnapshotFailures() {}

    static SubscriptionException tooLarge(String what, long maxBytes) {
        return new SubscriptionException(
                Code.SNAPSHOT_TOO_LARGE,
                "this node has no room for " + what + " in its " + maxBytes
                        + " bytes for snapshots; raise sluice.snapshot.max.bytes");
    }

    static SubscriptionException expired(String why) {
        return new SubscriptionException(Code.SNAPSHOT_EXPIRED, why + "; take a new snapshot");
    }

    static SubscriptionException compacted(PartitionName partition) {
        return expired("compaction may have removed tombstones of " + partition
                + " before they were read (delete.retention.ms)");
    }

    static SubscriptionException tooSlow() {
        return expired("the reader is too slow, and the memory that it holds is needed (sluice.snapshot.max.bytes)");
    }

    /** Nobody can tell the key of such a record, or whether it matches. Clients retry after this code. */
    static void requireDecoded(String topic, Record record) {
        if (RecordField.isUndecided(record)) {
            throw new SubscriptionException(
                    Code.LEADER_NOT_AVAILABLE,
                    "the schemas of topic '" + topic + "' are not available at the moment; try again");
        }
    }
}
