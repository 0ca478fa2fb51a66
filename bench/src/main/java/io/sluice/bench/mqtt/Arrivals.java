/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.mqtt;

/** Counts the messages of one device that have arrived in order, and their repeats. A gap stops the count. */
final class Arrivals {
    private int inOrder;
    private int repeated;
    private long lastNanos;

    void add(int sequence) {
        lastNanos = System.nanoTime();
        if (sequence == inOrder) {
            inOrder++;
        } else if (sequence < inOrder) {
            repeated++;
        }
    }

    int inOrder() {
        return inOrder;
    }

    int repeated() {
        return repeated;
    }

    long lastNanos() {
        return lastNanos;
    }

    /** Fails if a message that the sender saw acknowledged is missing, or one of QoS 2 has come twice. */
    void check(Device sender, String place) {
        if (inOrder != sender.acknowledged() || (sender.qos == 2 && repeated > 0)) {
            throw new IllegalStateException("%s, QoS %d: %d acknowledged, but %d in order and %d repeated %s"
                    .formatted(sender.topic, sender.qos, sender.acknowledged(), inOrder, repeated, place));
        }
    }
}
