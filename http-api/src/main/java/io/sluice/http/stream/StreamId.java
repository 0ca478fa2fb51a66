/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.stream;

import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.TopicIds;
import java.util.Map;
import java.util.SortedMap;

/**
 * The id of an event: where the stream is behind it, so that a browser that comes back with it ({@code Last-Event-ID}) goes on there. Behind the position stand the id of the topic, how many
 * partitions the stream has, and how many records were sent if it has a limit, or each connection would begin to count anew:
 *
 * <pre>
 *   orders:0=13,1=7;9Fy0n1dIQYmUzQ2Yt3uWVg:2=0
 * </pre>
 *
 * @param positions of one topic
 * @param sent records that count for the limit
 */
record StreamId(Positions positions, long sent) {
    /**
     * Takes positions alone, too.
     *
     * @throws IllegalArgumentException says what is wrong and where
     */
    static StreamId parse(String text) {
        Positions all = Positions.parse(text);
        int end = Math.max(0, text.lastIndexOf(';'));
        String id = end == 0 ? "" : text.substring(end + 1, text.indexOf(':', end));
        SortedMap<String, SortedMap<Integer, Long>> topics = all.byTopic();
        if (topics.size() != 2 || !TopicIds.isId(id)) {
            return new StreamId(all, 0);
        }
        SortedMap<Integer, Long> counts = topics.remove(id);
        Positions positions = Positions.parse(text.substring(0, end));
        Long sent = counts.get(positions.offsets().size());
        return counts.size() == 1 && sent != null
                ? new StreamId(positions.ofTopics(Map.of(topics.firstKey(), id)), sent)
                : new StreamId(all, 0);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(positions.ofTopics(Map.of()).toString());
        for (String id : positions.topicIds().values()) {
            text.append(';').append(id).append(':').append(positions.offsets().size());
            text.append('=').append(sent);
        }
        return text.toString();
    }
}
