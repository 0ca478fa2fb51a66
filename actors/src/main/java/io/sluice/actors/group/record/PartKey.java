/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.record;

import io.sluice.actors.coordinator.FieldReader;
import io.sluice.actors.coordinator.FieldWriter;
import io.sluice.actors.group.GroupType;

/**
 * The key of a record of a consumer, share or streams group.
 *
 * <pre>
 * int16 type | string group | string name (only if the kind has one)
 * </pre>
 *
 * @param name a member id or a regular expression; null if the group has one record of this kind
 */
public record PartKey(GroupType type, Kind kind, String groupId, String name) {
    private static final int NONE = Integer.MIN_VALUE;

    /** The kinds of {@link GroupPart}, with their record types in consumer, share and streams groups. */
    public enum Kind {
        GROUP(3, 11, 17, false),
        MEMBER(5, 10, 19, true),
        TARGET_EPOCH(6, 12, 20, false),
        TARGET(7, 13, 21, true),
        CURRENT(8, 14, 22, true),
        REGEX(16, NONE, NONE, true),
        SHARE_TOPICS(NONE, 15, NONE, false),
        TOPOLOGY(NONE, NONE, 23, false);

        private final int consumerType;
        private final int shareType;
        private final int streamsType;
        private final boolean named;

        Kind(int consumerType, int shareType, int streamsType, boolean named) {
            this.consumerType = consumerType;
            this.shareType = shareType;
            this.streamsType = streamsType;
            this.named = named;
        }

        private int recordType(GroupType type) {
            return switch (type) {
                case CONSUMER -> consumerType;
                case SHARE -> shareType;
                case STREAMS -> streamsType;
                case CLASSIC -> NONE;
            };
        }
    }

    byte[] toBytes() {
        FieldWriter out = new FieldWriter().int16(kind.recordType(type)).string(groupId);
        return (kind.named ? out.string(name) : out).toByteArray();
    }

    /** Reads what follows the record type; null if the type is unknown. */
    static PartKey read(int recordType, FieldReader in) {
        for (Kind kind : Kind.values()) {
            for (GroupType type : GroupType.values()) {
                if (recordType == kind.recordType(type)) {
                    return new PartKey(type, kind, in.string(), kind.named ? in.string() : null);
                }
            }
        }
        return null;
    }
}
