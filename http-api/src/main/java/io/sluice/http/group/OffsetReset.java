/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.group;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.CommittedOffset;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.record.PartitionEnds.Place;
import io.sluice.http.record.PartitionFinder;
import io.sluice.http.record.PartitionPlaces;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Moves the offsets of a group without members, in one topic:
 *
 * <pre>
 *   {"topic": "orders", "partitions": [0, 3], "to": a place of {@link PartitionPlaces} | {"shift": -100}}
 * </pre>
 *
 * A shift is counted from the offsets that are committed, and ends where the log does. Without {@code partitions} it moves those that have an offset.
 */
final class OffsetReset {
    private static final String TO = "to";
    private static final String SHIFT = "shift";
    private static final int NO_GENERATION = -1;
    private static final long DEFAULT_RETENTION = -1;

    private final GroupCoordination groups;
    private final PartitionFinder finder;
    private final PartitionPlaces places;

    OffsetReset(GroupCoordination groups, PartitionFinder finder, PartitionPlaces places) {
        this.groups = groups;
        this.finder = finder;
        this.places = places;
    }

    /** What the group's offsets are after it, and were before. */
    CompletionStage<Map<String, Object>> reset(String group, JsonBody body, boolean validate) {
        TopicInfo topic = finder.topic(body.text("topic"));
        boolean shifted = body.node(TO).has(SHIFT);
        Map<Integer, String> named =
                shifted ? null : PartitionPlaces.named(topic, body, TO, "{\"" + SHIFT + "\": ...}");
        return groups.ask(new FetchOffsets(group, null)).thenCompose(fetched -> {
            Map<PartitionKey, CommittedOffset> before = fetched.offsets();
            return places.look(topic, shifted ? shifted(group, topic, body, before) : named)
                    .thenCompose(found -> {
                        List<NewOffset> after = new ArrayList<>();
                        found.forEach((partition, place) -> after.add(new NewOffset(
                                topic.name(),
                                topic.id(),
                                partition,
                                shifted ? within(place) : PartitionPlaces.offset(topic, partition, place),
                                -1,
                                "")));
                        return validate ? CompletableFuture.completedFuture(after) : commit(group, after);
                    })
                    .thenApply(after -> answer(group, before, after));
        });
    }

    private static Map<Integer, String> shifted(
            String group, TopicInfo topic, JsonBody body, Map<PartitionKey, CommittedOffset> before) {
        JsonNode shift = body.node(TO).path(SHIFT);
        if (!Json.isWhole(shift) || body.node(TO).size() != 1) {
            throw JsonBody.bad("In the body, the shift of \"to\" must be a whole number.");
        }
        Map<Integer, String> named = new LinkedHashMap<>();
        for (int partition : PartitionPlaces.partitions(topic, body)) {
            CommittedOffset committed = before.get(new PartitionKey(topic.name(), partition));
            if (committed != null) {
                named.put(partition, Long.toString(moved(committed.offset(), shift.longValue())));
            } else if (body.has("partitions")) {
                throw nothingToShift(group, topic.name() + "-" + partition);
            }
        }
        if (named.isEmpty()) {
            throw nothingToShift(group, topic.name());
        }
        return named;
    }

    /** No offset has more digits than a place may have, whatever the shift is. */
    private static long moved(long offset, long shift) {
        long max = 999_999_999_999_999_999L;
        return Math.max(0, shift > max - offset ? max : offset + shift);
    }

    private static RuntimeException nothingToShift(String group, String where) {
        return JsonBody.bad("The group " + Problem.quoted(group) + " has no offset in " + where
                + " that could be shifted: give \"to\" another value.");
    }

    private static long within(Place place) {
        return Math.max(place.start(), Math.min(place.offset(), place.end()));
    }

    private CompletionStage<List<NewOffset>> commit(String group, List<NewOffset> offsets) {
        return groups.change(new Commit(group, NO_GENERATION, "", null, DEFAULT_RETENTION, false, offsets))
                .thenApply(committed -> {
                    committed.partitions().values().forEach(error -> GroupCoordination.checkChange(group, error));
                    return offsets;
                });
    }

    private static Map<String, Object> answer(
            String group, Map<PartitionKey, CommittedOffset> before, List<NewOffset> after) {
        List<Map<String, Object>> offsets = new ArrayList<>();
        for (NewOffset offset : after) {
            CommittedOffset committed = before.get(offset.key());
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("topic", offset.topic());
            entry.put("partition", offset.partition());
            entry.put("offset", offset.offset());
            entry.put("before", committed == null ? null : committed.offset());
            offsets.add(entry);
        }
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("group", group);
        answer.put("offsets", offsets);
        return answer;
    }
}
