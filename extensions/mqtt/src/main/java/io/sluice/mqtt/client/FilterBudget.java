/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.client;

import io.netty.buffer.ByteBufUtil;
import io.sluice.mqtt.state.Subscription;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the filters of one session: their size, their number, and their share of the node's memory. */
final class FilterBudget {
    private static final int FILTER_BYTES_MAX = 512;
    private static final int FILTER_LEVELS_MAX = 32;
    /** So many filters need no share of the node's memory, so large sessions can't keep a device out. */
    private static final int ALLOWANCE = 100;

    private static final long NODE_BYTES_MAX = 128 << 20;
    /** About the heap of a subscription, and of each level that it may add to the trees of its node and its session. */
    private static final int PART_BYTES = 400;
    /** A saved session has 192 KiB, and needs the rest for its positions and its messages in flight. */
    private static final int SAVED_BYTES_MAX = 128 << 10;

    private static final int SAVED_OVERHEAD_BYTES = 32;

    private final AtomicLong nodeBytes;
    private final int countMax;
    private final boolean persistent;
    private int count;
    private int savedBytes;
    private long charged;

    FilterBudget(AtomicLong nodeBytes, int countMax, boolean persistent) {
        this.nodeBytes = nodeBytes;
        this.countMax = countMax;
        this.persistent = persistent;
    }

    /** Counts a new filter, or returns why it is refused. */
    String add(Subscription subscription) {
        int bytes = ByteBufUtil.utf8Bytes(subscription.name());
        if (bytes > FILTER_BYTES_MAX || subscription.filter().levels() > FILTER_LEVELS_MAX) {
            return "A filter may have " + FILTER_BYTES_MAX + " bytes and " + FILTER_LEVELS_MAX + " levels.";
        } else if (count >= countMax) {
            return "The session has reached sluice.mqtt.subscriptions.max.";
        } else if (persistent && savedBytes + bytes > SAVED_BYTES_MAX) {
            return "The filters of a persistent session may have 128 KiB. Use wildcards, or a clean session.";
        } else if (count >= ALLOWANCE && nodeBytes.get() >= NODE_BYTES_MAX) {
            return "The filters of large sessions have 128 MiB on this node. Use wildcards, or another node.";
        }
        count(subscription);
        return null;
    }

    /** Counts these filters instead of the earlier ones. Returns whether the node has the memory for them. */
    boolean set(Collection<Subscription> all) {
        boolean hadRoom = nodeBytes.addAndGet(-charged) < NODE_BYTES_MAX;
        charged = 0;
        count = 0;
        savedBytes = 0;
        all.forEach(this::count);
        return hadRoom || charged == 0;
    }

    private void count(Subscription subscription) {
        int bytes = ByteBufUtil.utf8Bytes(subscription.name());
        savedBytes += bytes + SAVED_OVERHEAD_BYTES;
        if (++count > ALLOWANCE) {
            long weight = 2L * bytes + PART_BYTES * (1L + subscription.filter().levels());
            charged += weight;
            nodeBytes.addAndGet(weight);
        }
    }
}
