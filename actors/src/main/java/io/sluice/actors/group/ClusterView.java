/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What consumer, share and streams groups need from one version of the cluster's metadata. Immutable. */
public interface ClusterView {
    /** A cluster without topics, whose groups have the default settings. */
    ClusterView EMPTY = new ClusterView() {
        @Override
        public long offset() {
            return 0;
        }

        @Override
        public Collection<String> topicNames() {
            return List.of();
        }

        @Override
        public Optional<Topic> topic(String name) {
            return Optional.empty();
        }

        @Override
        public Timing timing(GroupType type, String groupId) {
            return Timing.DEFAULTS;
        }
    };

    /** A topic with the number of its partitions. */
    record Topic(UUID id, String name, int partitions) {}

    /** The time settings of one group. */
    record Timing(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs) {
        public static final Timing DEFAULTS = new Timing(45_000, 5_000, 1_000);
    }

    /** The settings that only a streams group has. */
    record StreamsSettings(int initialDelayMs, int standbys) {
        public static final StreamsSettings DEFAULTS = new StreamsSettings(3_000, 0);
    }

    /** Grows with every change. */
    long offset();

    Collection<String> topicNames();

    Optional<Topic> topic(String name);

    /** Whether the broker has created the topic for itself. By default that is only the one that stores the groups. */
    default boolean isInternal(String name) {
        return name.equals(GroupCoordinators.TOPIC);
    }

    Timing timing(GroupType type, String groupId);

    default StreamsSettings streams(String groupId) {
        return StreamsSettings.DEFAULTS;
    }

    /** Whether a client has created a queue of this name. Its group exists only once a worker has joined. */
    default boolean hasQueue(String groupId) {
        return false;
    }

    /** Whether an offset stays although its time is over. It must not block. */
    default boolean keepsOffset(GroupRequest.PartitionKey partition, long offset) {
        return false;
    }
}
