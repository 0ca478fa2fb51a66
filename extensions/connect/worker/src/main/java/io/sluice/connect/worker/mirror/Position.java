/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import io.sluice.engine.child.OffsetRanges;
import java.util.HashMap;
import java.util.Map;

/**
 * How far a partition is copied, and between which topics. Connect stores it in the transaction of the records, and
 * {@code sluice mirror status} reads it. MirrorMaker ignores all members but the first.
 *
 * <pre>
 * offset        the source's offset of the last copied record
 * sourceId      the id of the source's topic, if it has one
 * copyId        the id of the copy
 * unidentified  true if some records were copied without the source's id
 * rewound       true if the source's offsets have gone back
 * altered       true if some records were copied with settings that can change them or leave them out
 * missed        how many offsets the source has deleted before they were read
 * </pre>
 */
final class Position {
    private static final String OFFSET = "offset";
    private static final String SOURCE_ID = "sourceId";
    private static final String COPY_ID = "copyId";
    private static final String REWOUND = "rewound";
    private static final String MISSED = "missed";

    /** The offsets of a restored source jump further, and that must not hide all later gaps. */
    private static final long USUAL_GAP_MAX = Integer.MAX_VALUE;

    private final Map<String, Object> members;
    private final TopicIds ids;

    /** Markers and compaction leave gaps all the time, and asking about each would slow the mirror down. */
    private long usualGap;

    /**
     * @param stored null if nothing is copied yet
     * @param ids must be older than the first read, so that no record is ascribed to a later topic
     */
    Position(Map<String, ?> stored, TopicIds ids) {
        this.ids = ids;
        members = stored == null ? new HashMap<>() : new HashMap<>(stored);
        if (!ids.hasSource() || (stored != null && !stored.containsKey(SOURCE_ID))) {
            members.put("unidentified", true);
        }
        if (ids.hasSource()) {
            members.putIfAbsent(SOURCE_ID, ids.source().toString());
        }
        members.putIfAbsent(COPY_ID, ids.copy().toString());
    }

    /** Connect compares keys as bytes, so the members must have the order of MirrorMaker's own HashMap. */
    static Map<String, Object> key(String alias, String topic, int partition) {
        Map<String, Object> key = new HashMap<>();
        key.put("topic", topic);
        key.put("partition", partition);
        key.put("cluster", alias);
        return key;
    }

    boolean isOfDeletedTopic() {
        return !ids.copy().toString().equals(members.get(COPY_ID))
                || (ids.hasSource() && !ids.source().toString().equals(members.get(SOURCE_ID)));
    }

    /** Whether the source, which ends at this offset, has lost records after they were copied. */
    boolean isOfCutSource(long end) {
        return next() > end || members.containsKey(REWOUND);
    }

    /** The copy keeps what such settings have done after they are removed, so the position remembers them. */
    Position copiedWith(Map<String, String> settings) {
        if (!settings.getOrDefault("transforms", "").isBlank()
                || overrides(settings, "auto.offset.reset", "earliest")
                || overrides(settings, "isolation.level", "read_committed")) {
            members.put("altered", true);
        }
        return this;
    }

    /** Whether a record with this offset comes after records that are copied. */
    boolean isContinuedBy(long offset) {
        return next() > 0 && offset >= next();
    }

    boolean hasUnusualGapBefore(long offset) {
        return isContinuedBy(offset) && offset - next() > usualGap;
    }

    /** @param start the first offset that the source still has */
    void explainGapBefore(long offset, long start) {
        if (start > next()) {
            members.put(MISSED, number(MISSED, 0) + Math.max(1, OffsetRanges.between(next(), Math.min(start, offset))));
        } else if (offset - next() <= USUAL_GAP_MAX) {
            usualGap = offset - next();
        }
    }

    /** Returns what to store with the last of these records. */
    Map<String, Object> advance(long first, long last) {
        if (first < next()) {
            members.put(REWOUND, true);
        }
        members.put(OFFSET, last);
        return new HashMap<>(members);
    }

    private static boolean overrides(Map<String, String> settings, String ofConsumer, String usual) {
        String shared = settings.getOrDefault("consumer." + ofConsumer, usual);
        String value = settings.getOrDefault("source.consumer." + ofConsumer, shared);
        return !value.strip().equalsIgnoreCase(usual);
    }

    private long next() {
        return number(OFFSET, -1) + 1;
    }

    private long number(String member, long otherwise) {
        return members.get(member) instanceof Number number ? number.longValue() : otherwise;
    }
}
