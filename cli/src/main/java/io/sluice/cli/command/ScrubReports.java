/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.plural;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cli.connection.NodeClient;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.scrub.ScrubReport;
import io.sluice.scrub.ScrubReport.Range;
import io.sluice.scrub.ScrubService;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reports of all nodes about their damage, and what they mean.
 *
 * @param missing nodes without a report
 */
record ScrubReports(List<ScrubReport> nodes, List<Integer> missing) {
    static final String PATH = "/v1/scrub";

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** @param held how long the node may hold a request beyond the timeout */
    static NodeClient client(Connection connection, HttpAddress http, Duration held) throws Exception {
        return new NodeClient(http.find(connection, "the scrubber", ScrubService.INTERVAL), held);
    }

    static ScrubReports read(NodeClient client) {
        return JSON.convertValue(client.get(PATH), ScrubReports.class);
    }

    /**
     * Only what belongs to a requested check. A node that has missed the request, or forgotten it in a crash, is missing.
     *
     * @param started when each node began, by its own clock
     */
    ScrubReports since(Map<Integer, Long> started) {
        List<ScrubReport> current = new ArrayList<>();
        Set<Integer> others = new TreeSet<>(missing);
        for (ScrubReport node : nodes) {
            long startMs = started.getOrDefault(node.node(), Long.MAX_VALUE);
            if (node.check().started() == null || node.check().started() < startMs) {
                others.add(node.node());
            } else {
                current.add(node.resolvedSince(startMs));
            }
        }
        return new ScrubReports(current, List.copyOf(others));
    }

    boolean isBusy() {
        return nodes.stream().anyMatch(node -> node.check().running() || node.repairingRanges() > 0);
    }

    /** Whether something is open that the end of an election or a restart would settle. */
    boolean isWaiting(Set<Integer> started) {
        List<String> away = missing.stream().map(node -> "node " + node).toList();
        return missing.stream().anyMatch(started::contains)
                || sum(node -> node.check().remainingReplicas()) > 0
                || damage().anyMatch(range -> !away.containsAll(range.awaited()));
    }

    boolean isComplete() {
        return missing.isEmpty()
                && nodes.stream()
                        .allMatch(node ->
                                node.check().completed() != null && node.check().remainingReplicas() == 0);
    }

    /** Whether nothing is known to be wrong. A check may still be running. */
    boolean isHealthy() {
        return missing.isEmpty()
                && nodes.stream().noneMatch(node -> node.check().overdue())
                && sum(node -> node.damagedRanges() + node.unchecked().size()) == 0;
    }

    String progress() {
        long repairing = sum(ScrubReport::repairingRanges);
        return "checked " + Table.bytes(sum(node -> node.check().checkedBytes())) + " of "
                + Table.bytes(sum(node -> node.check().totalBytes()))
                + (repairing == 0 ? "" : ", repairing " + plural(repairing, "range"));
    }

    /** The whole report for people. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        nodes.forEach(node -> lines.add("node " + node.node() + ": " + describe(node.check())));
        missing.forEach(node -> lines.add("node " + node + ": not checked; it is down, or serves no HTTP"));
        for (ScrubReport node : nodes) {
            node.unchecked()
                    .forEach(one -> lines.add(
                            replica(one.topic(), one.partition(), node) + ": not checked" + because(one.cause())));
            node.resolved().forEach(range -> lines.add(describe(node, range)));
        }
        lines.addAll(damageLines(Integer.MAX_VALUE));
        if (isHealthy()) {
            lines.add("no replica reports damage");
        }
        return lines;
    }

    /** The damaged ranges, and what to do about those that are lost. */
    List<String> damageLines(int max) {
        List<String> lines = nodes.stream()
                .flatMap(node -> node.damage().stream().map(range -> describe(node, range)))
                .limit(max)
                .collect(Collectors.toCollection(ArrayList::new));
        long more = sum(ScrubReport::damagedRanges) - lines.size();
        if (more > 0) {
            lines.add("and " + plural(more, "more damaged range"));
        }
        damage().filter(range -> range.state().equals(Range.NO_GOOD_COPY))
                .filter(range -> range.topic() != null && !range.topic().equals(TopicNames.METADATA))
                .map(range -> "to go on without these records: sluice cluster give-up --topic=" + range.topic()
                        + " --partition=" + range.partition() + " --offsets=" + offsets(range))
                .distinct()
                .limit(max)
                .forEach(lines::add);
        return lines;
    }

    private static String describe(ScrubReport.Progress check) {
        String last = check.completed() == null
                ? "no complete check yet"
                : "last complete check at "
                        + Instant.ofEpochMilli(check.completed()).truncatedTo(ChronoUnit.SECONDS);
        return "checked " + Table.bytes(check.checkedBytes())
                + (check.remainingReplicas() == 0 ? "" : ", " + plural(check.remainingReplicas(), "replica") + " to go")
                + "; " + last + (check.overdue() ? " (overdue)" : "");
    }

    private static String describe(ScrubReport node, Range range) {
        return replica(range.topic(), range.partition(), node) + ", offsets " + offsets(range) + ": "
                + range.state().replace('-', ' ')
                + (range.state().equals(Range.WAITING) && !range.awaited().isEmpty()
                        ? " for " + String.join(" and ", range.awaited())
                        : "")
                + because(range.cause());
    }

    private static String offsets(Range range) {
        return range.firstOffset() + "-" + range.lastOffset();
    }

    private static String replica(String topic, int partition, ScrubReport node) {
        return (topic == null ? "a topic that you may not describe" : topic + "-" + partition) + " on node "
                + node.node();
    }

    private static String because(String cause) {
        return cause == null ? "" : " (" + cause + ")";
    }

    private Stream<Range> damage() {
        return nodes.stream().flatMap(node -> node.damage().stream());
    }

    private long sum(ToLongFunction<ScrubReport> figure) {
        return nodes.stream().mapToLong(figure).sum();
    }
}
