/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.MessageLog;
import io.sluice.mqtt.message.Message;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** What a {@link SessionShard} needs of its node. No method blocks. */
public interface ShardPorts {
    MessageLog log();

    /** Called before the shard uses the log, which then starts to follow the routed partitions. */
    void needsLog();

    /** Runs tasks on the shard's thread, and never after it was discarded. */
    Executor thread();

    /** Whether the process is a member of the cluster, as far as this node knows. */
    boolean isAlive(Owner.NodeProcess process);

    /** Makes the owner's node close the connection. */
    void evict(Owner owner, int reasonCode);

    /** The topic that a message is stored in. */
    String topicOf(Message message);

    /**
     * Publishes a will unless this or a higher number was published for the topic, or the client has lost the right.
     *
     * @param done runs on the shard's thread, with false if the will must be tried again
     */
    void publishWill(Message will, Client client, String topic, long number, Consumer<Boolean> done);

    /** Records were deleted before the shard could look for its sessions' messages in them. */
    void missed(PartitionId partition, long fromOffset, long toOffset);
}
