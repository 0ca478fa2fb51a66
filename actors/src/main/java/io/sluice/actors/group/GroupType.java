/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group;

import java.util.Locale;

/** The protocols that a group can use. */
public enum GroupType {
    /** Members rebalance together, and one of them computes the assignment. */
    CLASSIC,
    /** The coordinator assigns partitions, and each member follows at its own pace (KIP-848). */
    CONSUMER,
    /** Members share partitions and acknowledge single records (KIP-932). */
    SHARE,
    /** The coordinator assigns the tasks of a Kafka Streams application (KIP-1071). */
    STREAMS;

    /** The name that clients and tools see. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
