/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.record;

import io.sluice.actors.coordinator.FieldReader;
import io.sluice.actors.coordinator.FieldWriter;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.CopartitionGroup;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The members and the topology of a streams group. The lists of patterns are always empty.
 *
 * <pre>
 *  19  member    string? instance | string? rack | string client | string host | int32 rebalance timeout
 *                int32 topology epoch | string process | endpoint | pair[] tags
 *  23  topology  int32 epoch | subtopology[]
 *
 *  endpoint      int8 -1, or int8 1 | string host | uint16 port
 *  subtopology   string id | string[] sources | string[] patterns | topic[] changelogs | string[] repartition sinks
 *                topic[] repartition sources | copartition[]
 *  topic         string name | int32 partitions | int16 replication factor | pair[] settings
 *  copartition   int16[] sources | int16[] patterns | int16[] repartition sources
 *  pair          string key | string value
 * </pre>
 */
final class StreamsCodec {
    private StreamsCodec() {}

    static void writeMember(FieldWriter out, Profile profile) {
        StreamsProfile streams = profile.streams();
        out.compactNullableString(profile.instanceId())
                .compactNullableString(profile.rackId())
                .compactString(profile.clientId())
                .compactString(profile.clientHost())
                .int32(profile.rebalanceTimeoutMs())
                .int32(streams.topologyEpoch())
                .compactString(streams.processId());
        Endpoint endpoint = streams.endpoint();
        if (endpoint == null) {
            out.int8(-1);
        } else {
            out.int8(1).compactString(endpoint.host()).int16(endpoint.port()).noTags();
        }
        writePairs(out, streams.tags()).noTags();
    }

    static Profile readMember(FieldReader in) {
        String instanceId = in.compactNullableString();
        String rackId = in.compactNullableString();
        String clientId = in.compactString();
        String host = in.compactString();
        int timeoutMs = in.int32();
        var streams = new StreamsProfile(in.int32(), in.compactString(), readEndpoint(in), readPairs(in));
        return new Profile(instanceId, rackId, clientId, host, Set.of(), "", timeoutMs, null, null, null, streams);
    }

    private static Endpoint readEndpoint(FieldReader in) {
        return in.int8() < 0 ? null : skipTags(in, new Endpoint(in.compactString(), in.int16() & 0xffff));
    }

    static void writeTopology(FieldWriter out, Topology topology) {
        out.int32(topology.epoch())
                .compactArray(topology.subtopologies(), StreamsCodec::writeSubtopology)
                .noTags();
    }

    static Topology readTopology(FieldReader in) {
        return new Topology(in.int32(), in.compactArray(StreamsCodec::readSubtopology));
    }

    private static void writeSubtopology(FieldWriter out, Subtopology subtopology) {
        out.compactString(subtopology.id())
                .compactArray(subtopology.sources(), FieldWriter::compactString)
                .emptyArray()
                .compactArray(subtopology.changelogs(), StreamsCodec::writeTopic)
                .compactArray(subtopology.repartitionSinks(), FieldWriter::compactString)
                .compactArray(subtopology.repartitionSources(), StreamsCodec::writeTopic)
                .compactArray(subtopology.copartitionGroups(), StreamsCodec::writeCopartition)
                .noTags();
    }

    private static Subtopology readSubtopology(FieldReader in) {
        String id = in.compactString();
        List<String> sources = in.compactArray(FieldReader::compactString);
        in.compactArray(FieldReader::compactString);
        List<InternalTopic> changelogs = in.compactArray(StreamsCodec::readTopic);
        List<String> sinks = in.compactArray(FieldReader::compactString);
        List<InternalTopic> repartitionSources = in.compactArray(StreamsCodec::readTopic);
        List<CopartitionGroup> groups = in.compactArray(StreamsCodec::readCopartition);
        return skipTags(in, new Subtopology(id, sources, repartitionSources, sinks, changelogs, groups));
    }

    private static void writeTopic(FieldWriter out, InternalTopic topic) {
        out.compactString(topic.name()).int32(topic.partitions()).int16(topic.replicationFactor());
        writePairs(out, topic.configs()).noTags();
    }

    private static InternalTopic readTopic(FieldReader in) {
        return skipTags(in, new InternalTopic(in.compactString(), in.int32(), (short) in.int16(), readPairs(in)));
    }

    private static void writeCopartition(FieldWriter out, CopartitionGroup group) {
        out.compactArray(group.sources(), (w, index) -> w.int16(index))
                .emptyArray()
                .compactArray(group.repartitionSources(), (w, index) -> w.int16(index))
                .noTags();
    }

    private static CopartitionGroup readCopartition(FieldReader in) {
        List<Short> sources = readIndexes(in);
        readIndexes(in);
        return skipTags(in, new CopartitionGroup(sources, readIndexes(in)));
    }

    private static List<Short> readIndexes(FieldReader in) {
        return in.compactArray(r -> (short) r.int16());
    }

    private static FieldWriter writePairs(FieldWriter out, Map<String, String> pairs) {
        return out.compactArray(
                new TreeMap<>(pairs).entrySet(),
                (w, pair) -> w.compactString(pair.getKey())
                        .compactString(pair.getValue())
                        .noTags());
    }

    private static Map<String, String> readPairs(FieldReader in) {
        Map<String, String> pairs = new TreeMap<>();
        for (int left = in.unsignedVarint() - 1; left > 0; left--) {
            pairs.put(in.compactString(), in.compactString());
            in.tags();
        }
        return pairs;
    }

    private static <T> T skipTags(FieldReader in, T structure) {
        in.tags();
        return structure;
    }
}
