/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.client;

import io.sluice.mqtt.deliver.Outgoing;
import io.sluice.mqtt.message.Reason;
import java.util.List;

/** The socket of a connection. After {@link #close}, or when the client has left, packets are discarded. */
public interface Replies {
    void connAck(boolean sessionPresent);

    void pubAck(int packetId, Reason reason);

    void pubRec(int packetId, Reason reason);

    void pubRel(int packetId, Reason reason);

    void pubComp(int packetId, Reason reason);

    void subAck(int packetId, List<Integer> codes);

    void unsubAck(int packetId, List<Integer> codes);

    /** Whether the packet is within the client's maximum size. */
    boolean fits(Outgoing packet);

    /** Whether {@link #publish} has room for so many bytes. If not, {@link ClientSession#onWritable} follows as after that. */
    boolean takes(long bytes);

    /** False if there is no room. Then {@link ClientSession#onWritable} is called when that may have changed. */
    boolean publish(Outgoing packet);

    /** While it is true, no further packets should be read. */
    void setBusy(boolean busy);

    /** Tells the client why, as far as its version allows, and closes the socket. */
    void close(Reason reason);

    /** The coordinator knows that the connection has ended. This is the last call. */
    void ended();
}
