/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import io.sluice.cluster.config.TopicConfigs;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.overview.History.Figure;
import io.sluice.http.overview.NodeReport.Group;
import io.sluice.http.overview.NodeReport.Topic;
import io.sluice.http.overview.Snapshots.Latest;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.ListQuery;
import io.sluice.log.LogConfig;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.settings.BrokerSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code GET /v1/overview/topics}. The topics are those of the metadata now, and their figures those of a snapshot. */
record TopicRows(
        Exchange exchange,
        MetadataImage image,
        BrokerSettings settings,
        TopicConfigs configs,
        Latest latest,
        History history) {
    private enum Sort {
        NAME,
        PARTITIONS,
        REPLICAS,
        RECORDS,
        BYTES,
        RATE,
        GROUPS
    }

    private record Row(TopicInfo topic, Topic sums, Double rate, int groups) {
        int replicas() {
            return topic.partitions().isEmpty()
                    ? 0
                    : topic.partitions().get(0).expected().size();
        }

        Long records() {
            return sums.counted() == 0 ? null : sums.records();
        }

        Long bytes() {
            return sums.counted() == 0 ? null : sums.bytes();
        }
    }

    Map<String, Object> page() {
        ListQuery query = ListQuery.of(exchange);
        boolean internal = exchange.query("internal", false);
        Optional<Set<String>> names = exchange.query("names").map(all -> Set.copyOf(List.of(all.split(",", -1))));
        Map<String, Integer> readers = new HashMap<>();
        Map<String, List<String>> queues = new HashMap<>();
        for (Group group : latest.now().groups().values()) {
            if (mayDescribe(Resource.group(group.name()))) {
                group.topics().keySet().forEach(topic -> readers.merge(topic, 1, Integer::sum));
                GroupRows.deadLetterTopic(settings, image, group)
                        .ifPresent(topic -> queues.computeIfAbsent(topic, name -> new ArrayList<>())
                                .add(group.name()));
            }
        }
        List<Row> rows = image.topics().values().stream()
                .filter(topic -> internal || !InternalTopics.isShownAsInternal(topic.name()))
                .filter(topic -> query.finds(topic.name()))
                .filter(topic ->
                        names.map(wanted -> wanted.contains(topic.name())).orElse(true))
                .filter(topic -> mayDescribe(Resource.topic(topic.name())))
                .map(topic -> new Row(
                        topic,
                        latest.now().topic(topic.id()),
                        latest.now().rate(topic.id(), latest.earlier()),
                        readers.getOrDefault(topic.name(), 0)))
                .sorted(order().thenComparing(row -> row.topic().name()))
                .toList();
        return history.read(() -> {
            Map<String, Object> page = query.page(
                    "topics", rows, row -> describe(row, queues.get(row.topic().name())));
            page.put("times", history.times());
            return page;
        });
    }

    private boolean mayDescribe(Resource resource) {
        return exchange.caller().may(Operation.DESCRIBE, resource);
    }

    private Comparator<Row> order() {
        Order order = exchange.query("order", Order.ASC);
        return switch (exchange.query("sort", Sort.NAME)) {
            case NAME -> order.by(row -> row.topic().name());
            case PARTITIONS -> order.by(row -> row.topic().partitions().size());
            case REPLICAS -> order.by(Row::replicas);
            case RECORDS -> order.by(Row::records);
            case BYTES -> order.by(Row::bytes);
            case RATE -> order.by(Row::rate);
            case GROUPS -> order.by(Row::groups);
        };
    }

    /** @param queues those that send their dead letters to the topic; null if there are none */
    private Map<String, Object> describe(Row row, List<String> queues) {
        TopicInfo topic = row.topic();
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("name", topic.name());
        entry.put("internal", InternalTopics.isShownAsInternal(topic.name()));
        entry.put("partitions", topic.partitions().size());
        entry.put("counted", row.sums().counted());
        entry.put("replicas", row.replicas());
        entry.put("records", row.records());
        entry.put("bytes", row.bytes());
        if (row.sums().tier() != null) {
            entry.put("tier", row.sums().tier());
        }
        entry.put("rate", row.rate());
        entry.put("groups", row.groups());
        entry.put(
                "deadLettersOf",
                queues == null ? List.of() : queues.stream().sorted().toList());
        if (exchange.caller().may(Operation.DESCRIBE_CONFIGS, Resource.topic(topic.name()))) {
            LogConfig config = configs.effective(image, topic);
            entry.put("compact", config.compact());
            entry.put("retentionMs", config.delete() ? config.nominalRetentionMs() : -1);
            entry.put("retentionBytes", config.delete() ? config.retentionBytes() : -1);
        }
        entry.put("rates", history.trend(Figure.RATE, topic.id().toString()));
        return entry;
    }
}
