/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group;

import java.util.List;

/**
 * The settings of consumer, share and streams groups that are the same for all groups of a node.
 *
 * @param consumerMaxSize {@code group.consumer.max.size}
 * @param shareMaxSize {@code group.share.max.size}
 * @param assignors {@code group.consumer.assignors}; the first is the default
 * @param migration {@code group.consumer.migration.policy}
 * @param maxRegexes {@code sluice.group.regex.max}
 * @param maxUnitBytes {@code sluice.group.unit.max.bytes}
 * @param streamsMaxSize {@code group.streams.max.size}
 * @param maxTasks {@code sluice.group.streams.tasks.max}
 */
public record EpochSettings(
        int consumerMaxSize,
        int shareMaxSize,
        List<String> assignors,
        MigrationPolicy migration,
        int maxRegexes,
        int maxUnitBytes,
        int streamsMaxSize,
        int maxTasks) {
    public static final EpochSettings DEFAULTS = new EpochSettings(
            Integer.MAX_VALUE,
            200,
            List.of("uniform", "range"),
            MigrationPolicy.BIDIRECTIONAL,
            100,
            16 << 20,
            Integer.MAX_VALUE,
            100_000);

    /** The directions in which a group with members may change between the classic and the consumer protocol. */
    public enum MigrationPolicy {
        BIDIRECTIONAL,
        UPGRADE,
        DOWNGRADE,
        DISABLED;

        public boolean allows(MigrationPolicy direction) {
            return this == direction || this == BIDIRECTIONAL;
        }
    }

    public int maxSize(GroupType type) {
        return switch (type) {
            case SHARE -> shareMaxSize;
            case STREAMS -> streamsMaxSize;
            case CLASSIC, CONSUMER -> consumerMaxSize;
        };
    }
}
