/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The dead letters of a sink that come from one of its topics.
 *
 * @param topic empty for those whose topic is not known or not listed
 * @param reason that of the last one, or null
 * @param kinds the number of records of each kind
 */
public record Refusals(String topic, String reason, Map<RefusalKind, Long> kinds) {
    static final int TOPICS_MAX = 50;
    static final int KINDS_MAX = 10;

    public long records() {
        return kinds.values().stream().mapToLong(Long::longValue).sum();
    }

    /** One for each of the topics with the most records, and one for all others. */
    static List<Refusals> merged(Stream<Refusals> parts) {
        Map<String, Refusals> byTopic = new TreeMap<>();
        parts.filter(part -> part.records() > 0).forEach(part -> byTopic.merge(part.topic, part, Refusals::plus));
        Refusals others = Objects.requireNonNullElse(byTopic.remove(""), new Refusals("", null, Map.of()));
        List<Refusals> listed = new ArrayList<>(byTopic.values());
        listed.sort(Comparator.comparingLong(Refusals::records).reversed());
        while (listed.size() > TOPICS_MAX) {
            others = others.plus(listed.remove(listed.size() - 1));
        }
        if (others.records() > 0) {
            listed.add(others);
        }
        return listed;
    }

    /** Beyond the limit, a new kind keeps only its reason, of which there are few. */
    private Refusals plus(Refusals later) {
        Map<RefusalKind, Long> sum = new HashMap<>(kinds);
        later.kinds.forEach((kind, records) -> sum.merge(
                sum.size() < KINDS_MAX || sum.containsKey(kind) ? kind : new RefusalKind("", kind.reason()),
                records,
                Long::sum));
        return new Refusals(topic, later.reason, sum);
    }
}
