/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import java.util.List;

/**
 * The ports of a node that other machines can use without authentication, unless {@code sluice.security.open} says that this is intended.
 *
 * @param addresses such as {@code kafka=0.0.0.0:9092}
 */
public record Exposure(Level level, List<String> addresses) {
    public static final Exposure NONE = new Exposure(Level.NONE, List.of());

    /** Who can reach the ports. */
    public enum Level {
        NONE,
        /** Other machines, as far as the network lets them. */
        NETWORK,
        /** Possibly the whole internet: a port is bound to a public IPv4 address. */
        PUBLIC
    }

    public Exposure {
        addresses = List.copyOf(addresses);
    }

    /** What is open and what to do about it, in one line; empty if nothing is open. */
    public String message() {
        if (level == Level.NONE) {
            return "";
        }
        return (level == Level.PUBLIC ? "open on a public address" : "open to the network")
                + " without authentication: " + String.join(", ", addresses)
                + "; secure the node with `sluice security init`, or set sluice.security.open if this is intended";
    }
}
