/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.Failures;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cluster.metadata.LossReport;
import io.sluice.node.notice.DamagedRanges;
import io.sluice.node.notice.Notice;
import io.sluice.node.retention.Holdup;
import io.sluice.scrub.ScrubReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Damage, full disks and lost records, for {@code sluice cluster status}. Each node tells them over Kafka's protocol, so the verdict
 * does not depend on HTTP. Only the offsets do.
 *
 * @param full nodes whose disk is full
 * @param silent running nodes that have not answered, which a hanging disk may cause
 * @param lines the ranges in words, and what could not be asked
 * @param byNode the ranges for scripts
 * @param losses as the node with the newest one knows them
 */
record DiskTrouble(
        List<Integer> full,
        List<Integer> silent,
        long ranges,
        List<String> lines,
        Map<Integer, List<ScrubReport.Range>> byNode,
        LossReport losses,
        List<Holdup> holdups,
        List<Notice> notices) {
    private static final int TIMEOUT_MS = 15_000;
    private static final int LINES_MAX = 10;

    static DiskTrouble of(Connection connection, HttpAddress http, Admin admin, List<Node> nodes) throws Exception {
        List<ConfigResource> brokers = nodes.stream()
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                .toList();
        var options = new DescribeConfigsOptions().timeoutMs(Math.min(TIMEOUT_MS, connection.timeoutMs()));
        Map<ConfigResource, KafkaFuture<Config>> configs =
                admin.describeConfigs(brokers, options).values();
        List<String> lines = new ArrayList<>();
        List<Integer> full = new ArrayList<>();
        List<Integer> silent = new ArrayList<>();
        Map<Integer, Long> counts = new TreeMap<>();
        LossReport losses = LossReport.NONE;
        List<Holdup> holdups = new ArrayList<>();
        Set<Notice> notices = new LinkedHashSet<>();
        for (ConfigResource broker : brokers) {
            try {
                Config facts = connection.await(configs.get(broker));
                if (facts.get("sluice.disk.full") != null) {
                    full.add(Integer.valueOf(broker.name()));
                }
                LossReport known = LostRecords.reportIn(facts);
                losses = known.latest() > losses.latest() ? known : losses;
                Optional.ofNullable(facts.get(Holdup.KEY))
                        .ifPresent(entry -> Holdup.parse(entry.value()).forEach(holdups::add));
                Optional.ofNullable(facts.get(Notice.KEY))
                        .ifPresent(entry -> Notice.parse(entry.value()).forEach(notices::add));
                ConfigEntry count = facts.get(DamagedRanges.KEY);
                if (count != null) {
                    counts.put(Integer.valueOf(broker.name()), Long.valueOf(count.value()));
                }
            } catch (ApiException e) {
                if (!(e instanceof AuthorizationException)) {
                    silent.add(Integer.valueOf(broker.name()));
                }
                lines.add("not checked on node " + broker.name() + ": " + Failures.line(e));
            }
        }
        Map<Integer, List<ScrubReport.Range>> byNode = new TreeMap<>();
        if (!counts.isEmpty()) {
            try {
                ScrubReports reports = ScrubReports.read(ScrubReports.client(connection, http, Duration.ZERO));
                lines.addAll(reports.damageLines(LINES_MAX));
                for (ScrubReport node : reports.nodes()) {
                    counts.put(node.node(), node.damagedRanges());
                    byNode.put(node.node(), node.damage());
                }
            } catch (CommandFailure failure) {
                lines.add(failure.getMessage());
            }
        }
        counts.keySet().stream()
                .filter(node -> !byNode.containsKey(node))
                .forEach(node -> lines.add("node " + node + " has damage; its log names the offsets"));
        return new DiskTrouble(
                full,
                silent,
                counts.values().stream().mapToLong(Long::longValue).sum(),
                lines,
                byNode,
                losses,
                Holdup.sums(holdups.stream()),
                List.copyOf(notices));
    }

    boolean isEmpty() {
        return ranges == 0
                && full.isEmpty()
                && silent.isEmpty()
                && notices.stream().noneMatch(Notice::severe);
    }

    /** For {@code --json}. */
    Map<String, Object> fields() {
        return ordered(
                "fullDisks",
                full,
                "damagedRanges",
                ranges,
                "damage",
                byNode,
                "damageWarnings",
                lines,
                "retentionHoldups",
                holdups,
                "notices",
                notices);
    }
}
