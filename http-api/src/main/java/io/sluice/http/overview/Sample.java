/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import io.sluice.actors.group.GroupType;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.overview.History.Figure;
import io.sluice.http.overview.History.SeriesId;
import io.sluice.http.overview.NodeReport.Group;
import io.sluice.http.overview.NodeReport.Reading;
import io.sluice.http.overview.NodeReport.Topic;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** What the history keeps of a snapshot. A sum that lacks a part is left out, because a plot can't say "at least". */
final class Sample {
    /** The subject of the sums over all topics. The subject of a topic is its id, and that of a disk its node. */
    static final String CLUSTER = "";

    private static final double MS_PER_SECOND = 1_000;

    private Sample() {}

    /** The cluster comes first, so that the limit of the history never hits it. */
    static Map<SeriesId, Double> of(Snapshot now, Snapshot earlier, Collection<TopicInfo> topics) {
        Map<SeriesId, Double> values = new LinkedHashMap<>();
        now.diskFree()
                .forEach((node, free) -> values.put(new SeriesId(Figure.DISK_FREE, node.toString()), (double) free));
        values.put(new SeriesId(Figure.RATE, CLUSTER), now.timeMs() == earlier.timeMs() ? Double.NaN : 0);
        values.put(new SeriesId(Figure.BYTES, CLUSTER), 0.0);
        for (TopicInfo topic : topics) {
            Topic sums = now.topic(topic.id());
            boolean whole = !now.uncounted().containsKey(topic.id());
            Double rate = now.rate(topic.id(), earlier);
            String id = topic.id().toString();
            add(values, topic, new SeriesId(Figure.RATE, id), rate == null ? Double.NaN : rate);
            add(values, topic, new SeriesId(Figure.BYTES, id), whole ? sums.bytes() : Double.NaN);
        }
        now.groups().values().forEach(group -> add(values, group));
        values.values().removeIf(value -> value.isNaN());
        return values;
    }

    private static void add(Map<SeriesId, Double> values, TopicInfo topic, SeriesId key, double value) {
        values.put(key, value);
        if (!InternalTopics.isShownAsInternal(topic.name())) {
            values.merge(new SeriesId(key.figure(), CLUSTER), value, Double::sum);
        }
    }

    private static void add(Map<SeriesId, Double> values, Group group) {
        Reading sums = group.topics().values().stream().reduce(Reading.NOTHING, Reading::plus);
        if (sums.counted() == sums.partitions()) {
            values.put(new SeriesId(Figure.LAG, group.name()), (double) sums.lag());
            values.put(new SeriesId(Figure.LAG_SECONDS, group.name()), sums.lagMs() / MS_PER_SECOND);
            if (group.type().equals(GroupType.SHARE.label())) {
                values.put(new SeriesId(Figure.IN_DELIVERY, group.name()), (double) sums.inDelivery());
            }
        }
    }
}
