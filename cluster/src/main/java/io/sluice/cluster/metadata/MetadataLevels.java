/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

/**
 * Levels of the metadata that a program knows. The cluster is at one level, which is in the metadata as the feature {@link #FEATURE}; each record type, each version of
 * one and each rule that all nodes must share belongs to a level, and nobody writes what belongs to a higher one than the cluster's. So a node is let in if it knows
 * the cluster's level, and the level rises once every registered node knows the higher one (docs/guides/operations.md).
 *
 * <pre>
 *   level 1   everything but what follows
 *   level 2   a registered broker has an address for each of its listeners; a partition goes on without replicas that are missing
 *   level 3   transactions
 *   level 4   users, ACLs, quotas and the cluster secret; nodes must authenticate to each other
 *   level 5   the consumer group protocol, share groups and settings of groups
 *   level 6   logouts
 *   level 7   derived logins, and internal topics that belong to an engine
 *   level 8   the schema registry, and its topic settings
 *   level 9   SQL: its catalog, the logins of queries, and the names that belong to them
 *   level 10  tiered topics
 *   level 11  the voters are in the metadata, and can change
 *   level 12  grants and their revocations; jobs that wait before their next delivery
 *   level 13  streams groups; relayed responses in chunks
 *   level 14  MQTT: its sessions and retained messages
 * </pre>
 *
 * @param min lowest that it can work at
 * @param max highest
 */
public record MetadataLevels(short min, short max) {
    /** Name of the feature. */
    public static final String FEATURE = "sluice.metadata.version";

    /** The first level; of a node that has not said which it knows. */
    public static final MetadataLevels FIRST = new MetadataLevels(1, 1);

    /** Of this program. */
    public static final MetadataLevels KNOWN = new MetadataLevels(1, 14);

    /** From this level on a registered broker has an address for each of its listeners. */
    public static final short LISTENERS = 2;

    /** From this level on a partition goes on without replicas that are missing. */
    public static final short MISSING_REPLICAS = 2;

    /** From this level on clients can use transactions. An older node would show aborted records. */
    public static final short TRANSACTIONS = 3;

    /** From this level on the metadata holds users, ACLs and quotas, and nodes must authenticate to each other. */
    public static final short SECURITY = 4;

    /** From this level on clients can use the consumer group protocol and share groups. An older node would skip their records. */
    public static final short GROUP_PROTOCOLS = 5;

    /** From this level on the metadata holds the sessions that were ended by a logout. */
    public static final short LOGOUTS = 6;

    /** From this level on engines can run. An older node would refuse their logins, and let clients read their topics. */
    public static final short ENGINES = 7;

    /** From this level on schemas can be registered. An older node would let clients write to their topic, and validate nothing. */
    public static final short SCHEMAS = 8;

    /** From this level on SQL can run. An older node would refuse the logins of queries, and let clients read their topics. */
    public static final short SQL = 9;

    /** From this level on topics can be tiered. An older node would take the first record on its disk for the start of the log. */
    public static final short TIERING = 10;

    /** From this level on the voters can change. An older node would keep counting those of its configuration. */
    public static final short VOTERS = 11;

    /** From this level on grants can be issued and revoked. An older node would refuse them. */
    public static final short GRANTS = 12;

    /** From this level on a released job can wait before its next delivery. */
    public static final short DELAYED_JOBS = 12;

    /** From this level on clients can use streams groups. An older node would skip their records. */
    public static final short STREAMS_GROUPS = 13;

    /** From this level on a node can relay a large response in chunks. */
    public static final short RELAY_CHUNKS = 13;

    /** From this level on MQTT clients can connect. An older node would lead their sessions without a coordinator. */
    public static final short MQTT = 14;

    public MetadataLevels {
        if (min < 1 || max < min) {
            throw new IllegalArgumentException("invalid levels: " + min + " to " + max);
        }
    }

    public MetadataLevels(int min, int max) {
        this((short) min, (short) max);
    }

    public boolean has(int level) {
        return level >= min && level <= max;
    }

    /** The cluster's level. */
    public static short of(MetadataImage image) {
        return image.features().getOrDefault(FEATURE, FIRST.max());
    }

    /** The message for a client that asks for something below its level. The subject is a plural. */
    public static String required(String subject, short level) {
        return subject + " need metadata level " + level + ". Upgrade all nodes, then run 'sluice cluster upgrade'.";
    }

    /** In words: a node of these levels, and a cluster of that. */
    public String against(short level) {
        return "the cluster's metadata is at level " + level + ", this release supports level "
                + (min == max ? "" + max : min + " to " + max) + ": start "
                + (level > max
                        ? "a newer one"
                        : "an older one, and raise the level of the cluster when all nodes are upgraded");
    }
}
