/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.record;

import io.sluice.actors.coordinator.FieldReader;
import io.sluice.actors.coordinator.FieldWriter;
import io.sluice.actors.group.Bytes;
import io.sluice.actors.group.GroupRequest.Protocol;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupPart.ClassicProfile;
import io.sluice.actors.group.record.GroupPart.Profile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The metadata of a member. Tag 1000 is Sluice's own, and Kafka's tools skip it.
 *
 * <pre>
 *  5   consumer   string? instance | string? rack | string client | string host | string[] topics
 *                 string? regex | int32 rebalance timeout | string? assignor
 *                 tag 0, for a classic member: varint 1 | int32 session timeout | array of (string protocol, bytes metadata)
 *                 tag 1000: string[] permitted topics
 *  10  share      string? rack | string client | string host | string[] topics
 *                 tag 1000: string assignor
 * </pre>
 */
final class ProfileCodec {
    private static final int CLASSIC_TAG = 0;
    private static final int OWN_TAG = 1000;

    private ProfileCodec() {}

    static void write(FieldWriter out, GroupType type, Profile profile) {
        Map<Integer, FieldWriter> tags = new HashMap<>();
        if (type == GroupType.CONSUMER) {
            out.compactNullableString(profile.instanceId());
        }
        out.compactNullableString(profile.rackId())
                .compactString(profile.clientId())
                .compactString(profile.clientHost())
                .compactArray(new TreeSet<>(profile.topics()), FieldWriter::compactString);
        if (type == GroupType.CONSUMER) {
            out.compactString(profile.regex())
                    .int32(profile.rebalanceTimeoutMs())
                    .compactNullableString(profile.assignor());
        } else if (profile.assignor() != null) {
            tags.put(OWN_TAG, new FieldWriter().compactString(profile.assignor()));
        }
        if (profile.classic() != null) {
            tags.put(CLASSIC_TAG, fields(profile.classic()));
        }
        if (profile.permitted() != null) {
            tags.put(
                    OWN_TAG,
                    new FieldWriter().compactArray(new TreeSet<>(profile.permitted()), FieldWriter::compactString));
        }
        out.tags(tags);
    }

    private static FieldWriter fields(ClassicProfile classic) {
        return new FieldWriter()
                .unsignedVarint(1)
                .int32(classic.sessionTimeoutMs())
                .compactArray(
                        classic.protocols(),
                        (w, protocol) -> w.compactString(protocol.name())
                                .compactBytes(protocol.metadata().array())
                                .noTags())
                .noTags();
    }

    static Profile read(FieldReader in, GroupType type) {
        String instanceId = type == GroupType.CONSUMER ? in.compactNullableString() : null;
        String rackId = in.compactNullableString();
        String clientId = in.compactString();
        String host = in.compactString();
        Set<String> topics = names(in);
        if (type == GroupType.SHARE) {
            FieldReader assignor = in.tags().get(OWN_TAG);
            return new Profile(
                    null,
                    rackId,
                    clientId,
                    host,
                    topics,
                    "",
                    -1,
                    assignor == null ? null : assignor.compactString(),
                    null,
                    null,
                    null);
        }
        String regex = Objects.requireNonNullElse(in.compactNullableString(), "");
        int timeoutMs = in.int32();
        String assignor = in.compactNullableString();
        Map<Integer, FieldReader> tags = in.tags();
        return new Profile(
                instanceId,
                rackId,
                clientId,
                host,
                topics,
                regex,
                timeoutMs,
                assignor,
                classic(tags.get(CLASSIC_TAG)),
                tags.containsKey(OWN_TAG) ? names(tags.get(OWN_TAG)) : null,
                null);
    }

    private static ClassicProfile classic(FieldReader in) {
        return in == null || in.unsignedVarint() == 0
                ? null
                : new ClassicProfile(in.int32(), in.compactArray(ProfileCodec::protocol));
    }

    private static Protocol protocol(FieldReader in) {
        Protocol protocol = new Protocol(in.compactString(), Bytes.of(in.compactBytes()));
        in.tags();
        return protocol;
    }

    private static Set<String> names(FieldReader in) {
        return new HashSet<>(in.compactArray(FieldReader::compactString));
    }
}
