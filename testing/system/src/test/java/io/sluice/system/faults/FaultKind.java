/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import io.sluice.system.cluster.TestNode;

/** What can happen to a cluster. */
public enum FaultKind {
    KILL("kill -9 of {0}"),
    KILL_TWICE("kill -9 of {0}, and again while it starts"),
    KILL_TWO("kill -9 of {0} and {1}"),
    KILL_ALL("kill -9 of all nodes"),
    STOP("SIGTERM to {0}"),
    PAUSE("{0} stands still"),
    PAUSE_AND_KILL("{0} stands still, kill -9 of {1}"),
    PULSES("{0} runs in pulses"),
    SLOW_DISK("the disk of {0} is slow"),
    DISK_FULL("the disk of {0} is full"),
    ISOLATE("{0} is cut off from the other nodes"),
    ISOLATE_FROM_ALL("{0} is cut off from everything"),
    ISOLATE_AND_KILL("{0} is cut off from the other nodes, kill -9 of {1}"),
    CUT_LINK("the link between {0} and {1} is cut"),
    MUTE("the other nodes don't hear {0}"),
    DEAF("{0} does not hear the other nodes"),
    WIPE("kill -9 of {0}, and its disk is empty"),
    POWER_CUT("power cut at {0}"),
    CHANGE_BYTES("bytes change in segments of {0} while it runs"),
    LOSE_SEGMENTS("SIGTERM to {0}, and segments are gone"),
    SHORTEN_SEGMENTS("SIGTERM to {0}, and segments are shortened"),
    KILL_DURING_REPAIR("SIGTERM to {0}, its segments are shortened, and kill -9 while it repairs them"),
    STORE_DOWN("the store is down"),
    STORE_SLOW("the store is slow"),
    STORE_LOSES_ANSWERS("the store loses answers"),
    STORE_SLOW_AND_KILL("the store is slow, kill -9 of {0}");

    private final String text;

    FaultKind(String text) {
        this.text = text;
    }

    /** In words. */
    public String describe(Object victim, Object other) {
        return text.replace("{0}", victim.toString()).replace("{1}", other.toString());
    }

    /** Whether the node has the kind of disk that this fault needs. */
    public boolean canHit(TestNode node) {
        return switch (this) {
            case SLOW_DISK -> node.canSlowDisk();
            case DISK_FULL -> node.canFillDisk();
            case POWER_CUT -> node.canLosePower();
            default -> true;
        };
    }

    boolean cutsLinks() {
        return switch (this) {
            case ISOLATE, ISOLATE_FROM_ALL, ISOLATE_AND_KILL, CUT_LINK, MUTE, DEAF -> true;
            default -> false;
        };
    }

    /** Whether replicas lose data, so that nothing of the kind may happen to another node until they are whole again. */
    public boolean damages() {
        return this == WIPE || needsRepair();
    }

    boolean needsRepair() {
        return switch (this) {
            case CHANGE_BYTES, LOSE_SEGMENTS, SHORTEN_SEGMENTS, KILL_DURING_REPAIR -> true;
            default -> false;
        };
    }
}
