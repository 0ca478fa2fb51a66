/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A reader keeps the default retention from deleting records of a topic.
 *
 * @param reader as in {@link Need}
 */
public record Holdup(String reader, String topic, long records) {
    /** The broker setting under which DescribeConfigs shows the largest ones of a node, one in each line. */
    public static final String KEY = "sluice.retention.holdups";

    /** One for each reader and topic, the largest first. */
    public static List<Holdup> sums(Stream<Holdup> parts) {
        Map<List<String>, Long> sums = parts.collect(Collectors.groupingBy(
                part -> List.of(part.reader, part.topic), Collectors.summingLong(Holdup::records)));
        return sums.entrySet().stream()
                .map(sum -> new Holdup(sum.getKey().get(0), sum.getKey().get(1), sum.getValue()))
                .sorted(Comparator.comparingLong(Holdup::records).reversed().thenComparing(Holdup::line))
                .toList();
    }

    /** A topic has no space in its name, and a reader no line feed. */
    public static String text(List<Holdup> all) {
        return all.stream()
                .map(one -> one.records + " " + one.topic + " " + one.reader)
                .collect(Collectors.joining("\n"));
    }

    public static Stream<Holdup> parse(String text) {
        return text.lines()
                .map(line -> line.split(" ", 3))
                .map(words -> new Holdup(words[2], words[1], Long.parseLong(words[0])));
    }

    public String line() {
        return reader + " holds back " + records + (records == 1 ? " expired record of " : " expired records of ")
                + topic;
    }
}
