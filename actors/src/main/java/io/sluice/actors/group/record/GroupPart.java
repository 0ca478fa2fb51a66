/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.record;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.FieldReader;
import io.sluice.actors.coordinator.FieldWriter;
import io.sluice.actors.group.GroupRequest.Protocol;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.group.streams.Topology;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** The value of one record of a consumer, share or streams group. A group is stored in parts, so that a change writes only what it touches. */
public sealed interface GroupPart {
    /** The group epoch, and a hash of the subscribed topics that reveals changes while the group was not loaded. */
    record GroupEpoch(int epoch, long topicsHash) implements GroupPart {}

    /** The group epoch for which the targets were computed, and when. */
    record TargetEpoch(int epoch, long timeMs) implements GroupPart {}

    /**
     * The partitions that a member should get.
     *
     * @param names as in {@link Current}
     */
    record Target(PartitionSet partitions, Map<UUID, String> names) implements GroupPart {
        public Target(PartitionSet partitions) {
            this(partitions, Map.of());
        }

        public Target named(Map<UUID, String> subtopologies) {
            return new Target(partitions, subtopologies);
        }
    }

    /** The topology of a streams group, as a member has sent it. */
    record StoredTopology(Topology topology) implements GroupPart {
        /** The size of the record's value. */
        public static int bytes(Topology topology) {
            return Short.BYTES + encode(topology).length;
        }

        /** The record's value without its version. Nodes also send a topology to each other in this form. */
        public static byte[] encode(Topology topology) {
            FieldWriter out = new FieldWriter();
            StreamsCodec.writeTopology(out, topology);
            return out.toByteArray();
        }

        public static Topology decode(byte[] bytes) {
            return StreamsCodec.readTopology(new FieldReader(ByteBuffer.wrap(bytes)));
        }
    }

    /** The topics that a regular expression has matched. */
    record Matches(Set<String> topics, long metadataOffset, long timeMs) implements GroupPart {}

    /** The partitions of a share group by the progress of their delivery state, and the names of their topics. */
    record ShareTopics(PartitionSet initializing, PartitionSet initialized, Set<UUID> deleting, Map<UUID, String> names)
            implements GroupPart {
        public static final ShareTopics NONE =
                new ShareTopics(PartitionSet.EMPTY, PartitionSet.EMPTY, Set.of(), Map.of());
    }

    /**
     * What a member has said about itself. Instance id, rack and assignor may be null.
     *
     * @param regex empty for none
     * @param classic null unless the member uses the classic protocol
     * @param permitted the matches of its regular expression that it has the right to see; null for all of them
     * @param streams null outside a streams group
     */
    record Profile(
            String instanceId,
            String rackId,
            String clientId,
            String clientHost,
            Set<String> topics,
            String regex,
            int rebalanceTimeoutMs,
            String assignor,
            ClassicProfile classic,
            Set<String> permitted,
            StreamsProfile streams)
            implements GroupPart {
        public static final Profile NONE = new Profile(null, null, "", "", Set.of(), "", -1, null, null, null, null);

        public Profile withPermitted(Set<String> visible) {
            return new Profile(
                    instanceId,
                    rackId,
                    clientId,
                    clientHost,
                    topics,
                    regex,
                    rebalanceTimeoutMs,
                    assignor,
                    classic,
                    visible,
                    streams);
        }

        /** Whether both lead to the same target assignment. */
        public boolean subscribesLike(Profile other) {
            return topics.equals(other.topics)
                    && regex.equals(other.regex)
                    && Objects.equals(assignor, other.assignor)
                    && Objects.equals(permitted, other.permitted);
        }
    }

    /** What is needed to serve a classic member, and to convert its group back. */
    record ClassicProfile(int sessionTimeoutMs, List<Protocol> protocols) {}

    /**
     * How far a member has come towards its target. It owns the partitions that are assigned and those that it is revoking.
     *
     * @param since for each owned partition of a consumer, the member epoch in which it was assigned
     * @param names the subtopology ids under which a streams group stores its tasks; empty except on the way to the log
     */
    record Current(
            int epoch,
            int previousEpoch,
            Progress progress,
            PartitionSet assigned,
            PartitionSet revoking,
            Map<UUID, Map<Integer, Integer>> since,
            Map<UUID, String> names)
            implements GroupPart {
        public static final Current NONE =
                new Current(0, -1, Progress.STABLE, PartitionSet.EMPTY, PartitionSet.EMPTY, Map.of());

        public Current(
                int epoch,
                int previousEpoch,
                Progress progress,
                PartitionSet assigned,
                PartitionSet revoking,
                Map<UUID, Map<Integer, Integer>> since) {
            this(epoch, previousEpoch, progress, assigned, revoking, since, Map.of());
        }

        public Current named(Map<UUID, String> subtopologies) {
            return new Current(epoch, previousEpoch, progress, assigned, revoking, since, subtopologies);
        }

        public PartitionSet owned() {
            return assigned.plus(revoking);
        }

        public int since(UUID topicId, int partition, int otherwise) {
            return since.getOrDefault(topicId, Map.of()).getOrDefault(partition, otherwise);
        }
    }

    /** The state of a member. */
    enum Progress {
        /** It has all that the target of its epoch gives it. */
        STABLE(0, 1),
        /** It must give up partitions before it gets the next epoch. */
        UNREVOKED(1, 2),
        /** It waits for partitions that others still own. */
        UNRELEASED(2, 3),
        /** A later version has written the state. */
        UNKNOWN(127, 127);

        private final int code;
        private final int streamsCode;

        Progress(int code, int streamsCode) {
            this.code = code;
            this.streamsCode = streamsCode;
        }

        int code(GroupType type) {
            return type == GroupType.STREAMS ? streamsCode : code;
        }

        static Progress of(GroupType type, int code) {
            return Arrays.stream(values())
                    .filter(progress -> progress.code(type) == code)
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }
}
