/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where a subscriber is: the next offset of each partition. Enough to go on at exactly that place on any node. Immutable.
 *
 * <p>Those that a subscription tells also know the ids of their topics, so that nobody goes on in the middle of a topic that was deleted and made again. Two are equal if their
 * offsets are.
 *
 * <p>As text, sorted by topic and partition, for event ids and query parameters; with an id behind the name of a topic where it is known:
 *
 * <pre>
 *  orders:0=1234,3=99;other:0=5
 *  orders@9Fy0n1dIQYmUzQ2Yt3uWVg:0=1234,3=99
 * </pre>
 */
public final class Positions {
    /** Entries that a text may have. */
    static final int MAX_ENTRIES = 100_000;

    /** Between the name of a topic and its id. */
    static final char ID_MARK = '@';

    public static final Positions EMPTY = new Positions(new TreeMap<>(), Map.of());

    private final SortedMap<PartitionName, Long> offsets;
    private final Map<String, String> topicIds;

    private Positions(SortedMap<PartitionName, Long> offsets, Map<String, String> topicIds) {
        this.offsets = Collections.unmodifiableSortedMap(offsets);
        this.topicIds = topicIds;
    }

    /**
     * A copy of the map.
     *
     * @throws IllegalArgumentException if a partition or an offset is negative, or a topic has other characters than topics may have
     */
    public static Positions of(Map<PartitionName, Long> offsets) {
        SortedMap<PartitionName, Long> copy = new TreeMap<>();
        offsets.forEach((partition, offset) -> {
            check(partition, offset);
            copy.put(partition, offset);
        });
        return new Positions(copy, Map.of());
    }

    public static Positions of(String topic, int partition, long offset) {
        return of(Map.of(new PartitionName(topic, partition), offset));
    }

    /**
     * The same, of these very topics.
     *
     * @param ids by name, as {@link TopicIds} writes them
     * @throws IllegalArgumentException if one has other characters than ids may have
     */
    public Positions ofTopics(Map<String, String> ids) {
        ids.forEach((topic, id) -> {
            if (!TopicIds.isId(id)) {
                throw new IllegalArgumentException("'" + id + "' is not a valid topic id");
            }
        });
        return new Positions(offsets, Map.copyOf(ids));
    }

    private static void check(PartitionName partition, long offset) {
        if (!isTopicName(partition.topic())) {
            throw new IllegalArgumentException("'" + partition.topic() + "' is not a valid topic name");
        }
        if (partition.partition() < 0) {
            throw new IllegalArgumentException("the partition number of " + partition + " is negative");
        }
        if (offset < 0) {
            throw new IllegalArgumentException("offset " + offset + " of " + partition + " is negative");
        }
    }

    /** This runs for each partition of each keepalive, where a stream would make much garbage. */
    private static boolean isTopicName(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (!isTopicCharacter(name.charAt(i))) {
                return false;
            }
        }
        return !name.isEmpty();
    }

    private static boolean isTopicCharacter(int c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '_'
                || c == '-';
    }

    /**
     * Reads what {@link #toString} has printed, in any order.
     *
     * @throws IllegalArgumentException says what is wrong and where
     */
    public static Positions parse(String text) {
        return new PositionsParser(text).parse();
    }

    /** Sorted by topic and partition. */
    public SortedMap<PartitionName, Long> offsets() {
        return offsets;
    }

    /** The ids of the topics, by name, as far as they are known. */
    public Map<String, String> topicIds() {
        return topicIds;
    }

    /** The same by topic, then partition: the shape of the position vector in JSON. */
    public SortedMap<String, SortedMap<Integer, Long>> byTopic() {
        SortedMap<String, SortedMap<Integer, Long>> topics = new TreeMap<>();
        offsets.forEach((partition, offset) -> topics.computeIfAbsent(partition.topic(), topic -> new TreeMap<>())
                .put(partition.partition(), offset));
        return topics;
    }

    public OptionalLong offset(String topic, int partition) {
        Long offset = offsets.get(new PartitionName(topic, partition));
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** These, with one more or another. */
    public Positions with(String topic, int partition, long offset) {
        PartitionName name = new PartitionName(topic, partition);
        check(name, offset);
        SortedMap<PartitionName, Long> more = new TreeMap<>(offsets);
        more.put(name, offset);
        return new Positions(more, topicIds);
    }

    public boolean isEmpty() {
        return offsets.isEmpty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Positions that && offsets.equals(that.offsets);
    }

    @Override
    public int hashCode() {
        return offsets.hashCode();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        String topic = null;
        for (Map.Entry<PartitionName, Long> entry : offsets.entrySet()) {
            PartitionName partition = entry.getKey();
            if (partition.topic().equals(topic)) {
                text.append(',');
            } else {
                topic = begin(text, partition.topic());
            }
            text.append(partition.partition()).append('=').append(entry.getValue());
        }
        return text.toString();
    }

    private String begin(StringBuilder text, String topic) {
        String id = topicIds.get(topic);
        text.append(text.isEmpty() ? "" : ";").append(topic);
        if (id != null) {
            text.append(ID_MARK).append(id);
        }
        text.append(':');
        return topic;
    }
}
