/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

/** Tells a member why it has no tasks, or that it must stop. */
public record Status(Code code, String detail) {
    /** The statuses of the protocol. */
    public enum Code {
        STALE_TOPOLOGY(0),
        MISSING_SOURCE_TOPICS(1),
        INCORRECTLY_PARTITIONED_TOPICS(2),
        MISSING_INTERNAL_TOPICS(3),
        SHUTDOWN_APPLICATION(4),
        ASSIGNMENT_DELAYED(5);

        private final byte id;

        Code(int id) {
            this.id = (byte) id;
        }

        public byte id() {
            return id;
        }
    }
}
