/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

import java.util.List;

/**
 * What an owner has decided about offsets that it acquired.
 *
 * @param last inclusive
 * @param delayMs how long released records wait, or {@link #GROUP_BACKOFF}
 */
public record Acknowledgement(long first, long last, Type type, long delayMs) {
    /** Leaves the delay to the {@link Backoff} of the group. */
    public static final long GROUP_BACKOFF = -1;

    public Acknowledgement(long first, long last, Type type) {
        this(first, last, type, GROUP_BACKOFF);
    }

    /** The decisions. Up to {@link #RENEW} they have their codes in Kafka's protocol, which lacks the others. */
    public enum Type {
        /** There is no record at the offset. */
        GAP(0),
        ACCEPT(1),
        /** The record is delivered again, unless it has reached the delivery limit. */
        RELEASE(2),
        REJECT(3),
        /** The lock starts again. */
        RENEW(4),
        /** No program has got the record, so the delivery does not count. */
        UNUSED(5),
        /** The program ends while it has the record, as if the lock had expired. */
        ABANDON(6);

        private static final List<Type> BY_CODE = List.of(values());

        private final byte code;

        Type(int code) {
            this.code = (byte) code;
        }

        public byte code() {
            return code;
        }

        /** @throws IllegalArgumentException if no type has this code */
        public static Type of(byte code) {
            if (code < 0 || code >= BY_CODE.size()) {
                throw new IllegalArgumentException("unknown acknowledgement type " + code);
            }
            return BY_CODE.get(code);
        }
    }
}
