/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors;

/** The dispatchers of the broker, as the configuration names them. */
public final class DispatcherNames {
    /** Partitions: they write to the page cache. */
    public static final String PARTITION = "sluice.partition-dispatcher";

    /** The mailbox of partitions on that dispatcher. */
    public static final String PARTITION_MAILBOX = "sluice.partition-mailbox";

    /** Work for which a partition lends its log, such as a truncation. A long recovery does not hold it up. */
    public static final String PARTITION_DISK = "sluice.partition-disk-dispatcher";

    /** Whatever else waits for the disk: the replica-state journal, compaction, removal of folders. */
    public static final String BACKGROUND = "sluice.background-dispatcher";

    /** Reads and decodes for subscriptions. */
    public static final String SUBSCRIPTION = "sluice.subscription-dispatcher";

    /** Reads of records that may not be in the page cache. Readers of new records never wait for it. */
    public static final String COLD_READ = "sluice.cold-read-dispatcher";

    private DispatcherNames() {}
}
