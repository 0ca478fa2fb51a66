/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import io.sluice.actors.group.GroupType;
import io.sluice.cluster.config.DeadLetterTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.http.overview.History.Figure;
import io.sluice.http.overview.NodeReport.Group;
import io.sluice.http.overview.NodeReport.Reading;
import io.sluice.http.overview.Snapshots.Latest;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.ListQuery;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.engine.EngineResources;
import io.sluice.settings.BrokerSettings;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** {@code GET /v1/overview/groups}. The figures of a group cover the topics that the caller may describe. */
record GroupRows(Exchange exchange, MetadataImage image, BrokerSettings settings, Latest latest, History history) {
    private static final double MS_PER_SECOND = 1_000;

    private enum Sort {
        NAME,
        TYPE,
        STATE,
        MEMBERS,
        LAG,
        LAG_SECONDS,
        RATE
    }

    /** @param members null if the caller may see only that the group exists */
    private record Row(Group group, Integer members, List<String> topics, Reading sums, Double rate) {
        Long lag() {
            return sums.counted() == 0 ? null : sums.lag();
        }

        Double lagSeconds() {
            return sums.counted() == 0 ? null : sums.lagMs() / MS_PER_SECOND;
        }
    }

    /** Empty until the topic exists. */
    static Optional<String> deadLetterTopic(BrokerSettings settings, MetadataImage image, Group group) {
        return group.type().equals(GroupType.SHARE.label())
                ? Optional.of(new DeadLetterTopics(settings, image).of(group.name()))
                        .filter(name -> image.topic(name).isPresent())
                : Optional.empty();
    }

    Map<String, Object> page() {
        ListQuery query = ListQuery.of(exchange);
        Optional<String> name = exchange.query("name");
        Optional<String> topic = exchange.query("topic");
        long lateSeconds = exchange.query("late", -1, 0, Integer.MAX_VALUE);
        Caller caller = exchange.caller();
        List<Row> rows = latest.now().groups().values().stream()
                .filter(group ->
                        query.finds(group.name()) && name.orElse(group.name()).equals(group.name()))
                .filter(group -> caller.may(
                        Operation.DESCRIBE,
                        caller.access().orCluster(Operation.DESCRIBE, Resource.group(group.name()))))
                .map(group -> row(group, topic))
                .filter(row -> topic.isEmpty() || !row.topics().isEmpty())
                .filter(row -> row.sums().lagMs() > lateSeconds * MS_PER_SECOND)
                // A query reports its own lag, and its groups outlast it for a while.
                .filter(row -> lateSeconds < 0 || !row.group().name().startsWith(EngineResources.QUERY_PREFIX))
                .sorted(order().thenComparing(row -> row.group().name()))
                .toList();
        return history.read(() -> {
            Map<String, Object> page = query.page("groups", rows, this::describe);
            page.put("times", history.times());
            return page;
        });
    }

    /** @param only the figures are those of this topic */
    private Row row(Group group, Optional<String> only) {
        if (!exchange.caller().may(Operation.DESCRIBE, Resource.group(group.name()))) {
            return new Row(group, null, List.of(), Reading.NOTHING, null);
        }
        List<String> topics = group.topics().keySet().stream()
                .filter(topic -> only.orElse(topic).equals(topic) && mayDescribe(topic))
                .toList();
        Reading sums = topics.stream().map(group.topics()::get).reduce(Reading.NOTHING, Reading::plus);
        Double rate = topics.stream()
                .map(topic -> rate(group, topic))
                .filter(Objects::nonNull)
                .reduce(Double::sum)
                .orElse(null);
        return new Row(group, only.isPresent() ? sums.members() : group.members(), topics, sums, rate);
    }

    private Double rate(Group group, String topic) {
        return latest.now().rate(group, topic, latest.earlier());
    }

    private boolean mayDescribe(String topic) {
        return exchange.caller().may(Operation.DESCRIBE, Resource.topic(topic));
    }

    private Comparator<Row> order() {
        Order order = exchange.query("order", Order.ASC);
        return switch (exchange.query("sort", Sort.NAME)) {
            case NAME -> order.by(row -> row.group().name());
            case TYPE -> order.by(row -> row.group().type());
            case STATE -> order.by(row -> row.group().state());
            case MEMBERS -> order.by(Row::members);
            case LAG -> order.by(Row::lag);
            case LAG_SECONDS -> order.by(Row::lagSeconds);
            case RATE -> order.by(Row::rate);
        };
    }

    private Map<String, Object> describe(Row row) {
        Group group = row.group();
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("group", group.name());
        entry.put("type", group.type());
        entry.put("state", group.state());
        entry.put("members", row.members());
        addFigures(entry, row);
        entry.put(
                "topics",
                row.topics().stream()
                        .map(topic -> {
                            Map<String, Object> part = new LinkedHashMap<>();
                            part.put("topic", topic);
                            addFigures(
                                    part,
                                    new Row(
                                            group,
                                            null,
                                            List.of(),
                                            group.topics().get(topic),
                                            rate(group, topic)));
                            return part;
                        })
                        .toList());
        deadLetterTopic(settings, image, group)
                .filter(topic -> row.members() != null && mayDescribe(topic))
                .ifPresent(topic -> entry.put("deadLetterTopic", topic));
        if (group.type().equals(GroupType.STREAMS.label()) && row.members() != null) {
            entry.put(
                    "writes", group.writes().stream().filter(this::mayDescribe).toList());
        }
        // The history is the sum over all topics.
        boolean whole =
                row.members() != null && row.topics().size() == group.topics().size();
        entry.put("lags", whole ? history.trend(Figure.LAG, group.name()) : null);
        return entry;
    }

    private static void addFigures(Map<String, Object> entry, Row row) {
        entry.put("partitions", row.sums().partitions());
        entry.put("counted", row.sums().counted());
        entry.put("lag", row.lag());
        entry.put("lagSeconds", row.lagSeconds());
        entry.put("rate", row.rate());
    }
}
