/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

/** What the replicas in an election without a trusted majority can tell about lost records. */
public enum Loss {
    /** The partition never had a record: all logs are empty, and a replica forces its first write. */
    NONE,

    /** All logs are empty, but a voter remembers nothing. It is new, or its disk was replaced. */
    IF_DISK_REPLACED,

    POSSIBLE
}
