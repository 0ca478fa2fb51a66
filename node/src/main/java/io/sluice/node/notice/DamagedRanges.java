/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.notice;

/** A part of a service that counts the damage on this node's disk. */
public interface DamagedRanges {
    /** A damaged node reports the count among its settings, so that the status finds it without HTTP. */
    String KEY = "sluice.damaged.ranges";

    long damagedRanges();
}
