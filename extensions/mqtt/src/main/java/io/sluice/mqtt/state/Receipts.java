/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.state;

import java.util.BitSet;
import java.util.List;
import java.util.UUID;

/**
 * The messages with QoS 2 that a client has sent and not yet released.
 *
 * @param stored the packet ids whose records are known to be committed; never changed
 * @param attempts those whose records may or may not be
 * @param producer writes the next message; null until there is one
 */
public record Receipts(BitSet stored, List<Attempt> attempts, UUID producer, long nextSequence) {
    public static final Receipts NONE = new Receipts(new BitSet(0), List.of(), null, 0);

    /** All that the log needs to recognise a message that is written again. */
    public record Attempt(int packetId, UUID producer, long sequence, int partition) {}
}
