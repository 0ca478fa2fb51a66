/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.notice;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One finding of a node, in words.
 *
 * @param severe whether the cluster is not healthy because of it
 * @param topic what it is about; empty if it is about no topic
 * @param text one line, without a full stop
 * @param advice one line
 */
public record Notice(Kind kind, boolean severe, String topic, String text, String advice) {
    /** The broker setting under which DescribeConfigs shows those of a node, one in each line. */
    public static final String KEY = "sluice.notices";

    /** What it is about. */
    public enum Kind {
        BACKUP,
        WRITES,
        MISSED
    }

    /** No member has a tab: names of users are quoted, and other words have only spaces. */
    public static String text(List<Notice> all) {
        return all.stream()
                .map(one -> String.join(
                        "\t", one.kind.name(), Boolean.toString(one.severe), one.topic, one.text, one.advice))
                .collect(Collectors.joining("\n"));
    }

    public static Stream<Notice> parse(String text) {
        return text.lines()
                .map(line -> line.split("\t", 5))
                .map(words -> new Notice(
                        Kind.valueOf(words[0]), Boolean.parseBoolean(words[1]), words[2], words[3], words[4]));
    }
}
