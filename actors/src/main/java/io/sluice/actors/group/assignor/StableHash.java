/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

/** A hash of a sequence of values that is the same in every JVM, so that it survives a change of the coordinator. */
final class StableHash {
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private long value = 1;

    StableHash add(long number) {
        value = Long.rotateLeft((value + number) * MULTIPLIER, 31) * MULTIPLIER;
        return this;
    }

    StableHash add(String text) {
        add(text.length());
        text.chars().forEach(this::add);
        return this;
    }

    long value() {
        return value;
    }
}
