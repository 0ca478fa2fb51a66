/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.deliver;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.Reason;

/** The connection, as its {@link Delivery} sees it. Everything happens on the connection's thread. */
public interface DeliveryPort {
    /** Whether the packet is within the client's maximum size. */
    boolean fits(Outgoing packet);

    /** Whether {@link #publish} would take a packet of this size now. If not, {@link Delivery#send} is called as after that. */
    boolean takes(long bytes);

    /** False if the socket or a quota has no room. Then {@link Delivery#send} is called when that may have changed. */
    boolean publish(Outgoing packet);

    void pubRel(int packetId, Reason reason);

    /** The state has changed, and should be saved within seconds. */
    void changed();

    /** Runs the action when the state as it is now has been committed, possibly at once. */
    void commit(Runnable action);

    /** Records were deleted before the client got the messages among them. */
    void missed(PartitionId partition, long fromOffset, long deletedRecords);
}
