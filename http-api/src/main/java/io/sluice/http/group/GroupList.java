/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.group;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.group.GroupResponse.Listed;
import io.sluice.actors.group.GroupType;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;

/** Groups of all nodes, a page at a time, in the order of their names: a line about each, or all that is known of them. */
final class GroupList {
    /** Groups of a page with details. */
    static final int DETAILED_MAX = 1_000;

    static final int DETAILED_DEFAULT = 200;

    /** A page with details ends behind the group that brings it to so many offsets, for each is asked about. */
    static final int OFFSETS_MAX = 4_000;

    /** So many groups are asked about at one time. */
    private static final int AT_ONCE = 20;

    /** Another node lists so many groups at a time, which keeps its answer below the MiB that nodes take. */
    private static final int FORWARDED_MAX = 2_000;

    private static final String GROUP = "group";
    private static final String PROBLEM = "problem";

    /**
     * What is asked for.
     *
     * @param search what names must contain, in lower case
     * @param name the only group wanted
     * @param topic only groups that read it; the others count towards the limit, for each has to be asked
     * @param after the name behind which the page begins; empty for the first
     * @param limit groups, at most
     */
    private record Query(
            boolean details, String search, Optional<String> name, Optional<String> topic, String after, int limit) {
        static Query of(Exchange exchange) {
            boolean details = exchange.query("details", false);
            if (!details && exchange.query("topic").isPresent()) {
                throw Problem.of(ProblemKind.BAD_PARAMETER, "The parameter topic is for details=true.")
                        .asException();
            }
            long limit = details
                    ? exchange.query("limit", DETAILED_DEFAULT, 1, DETAILED_MAX)
                    : exchange.query("limit", Integer.MAX_VALUE, 1, Integer.MAX_VALUE);
            return new Query(
                    details,
                    exchange.query("search").orElse("").toLowerCase(Locale.ROOT),
                    exchange.query("name"),
                    exchange.query("topic"),
                    exchange.query("after").orElse(""),
                    (int) limit);
        }

        boolean matches(String group) {
            return name.orElse(group).equals(group)
                    && group.toLowerCase(Locale.ROOT).contains(search);
        }

        boolean wantsTopic(String other) {
            return topic.orElse(other).equals(other);
        }

        /** A group that could not be asked may read the topic. */
        boolean shows(Map<String, Object> group) {
            return topic.isEmpty() || group.containsKey(PROBLEM) || GroupDescriptions.hasTopics(group);
        }
    }

    private final Node node;
    private final OtherNodes others;
    private final GroupCoordination groups;
    private final GroupDescriptions descriptions;

    GroupList(Node node, OtherNodes others, GroupCoordination groups, GroupDescriptions descriptions) {
        this.node = node;
        this.others = others;
        this.groups = groups;
        this.descriptions = descriptions;
    }

    CompletionStage<Map<String, Object>> page(Exchange exchange) {
        Query query = Query.of(exchange);
        Set<Integer> missing = new ConcurrentSkipListSet<>();
        List<CompletableFuture<List<Map<String, Object>>>> answers = new ArrayList<>();
        answers.add(groups.list().thenApply(own -> listed(own, missing)).toCompletableFuture());
        if (!OtherNodes.isForwarded(exchange)) {
            for (int broker : node.liveBrokers()) {
                if (broker != node.id()) {
                    answers.add(listOf(broker, "", new ArrayList<>(), missing));
                }
            }
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenCompose(all -> {
                    TreeMap<String, Map<String, Object>> byName = new TreeMap<>();
                    answers.forEach(answer ->
                            answer.join().forEach(group -> byName.put((String) group.get(GROUP), group)));
                    byName.keySet().removeIf(group -> !query.matches(group));
                    Caller caller = exchange.caller();
                    byName.keySet()
                            .removeIf(group -> !caller.may(
                                    Operation.DESCRIBE,
                                    caller.access().orCluster(Operation.DESCRIBE, Resource.group(group))));
                    return page(caller, query, byName, missing);
                });
    }

    private CompletionStage<Map<String, Object>> page(
            Caller caller, Query query, NavigableMap<String, Map<String, Object>> byName, Set<Integer> missing) {
        List<Map<String, Object>> rest =
                List.copyOf(byName.tailMap(query.after, false).values());
        List<Map<String, Object>> chosen = rest.subList(0, Math.min(rest.size(), query.limit));
        CompletionStage<List<Map<String, Object>>> shown = query.details
                ? described(caller, query, chosen, new ArrayList<>())
                : CompletableFuture.completedFuture(chosen);
        return shown.thenApply(entries -> {
            Map<String, Object> page = new LinkedHashMap<>();
            page.put("groups", entries.stream().filter(query::shows).toList());
            page.put("total", byName.size());
            if (!entries.isEmpty() && entries.size() < rest.size()) {
                page.put("next", entries.get(entries.size() - 1).get(GROUP));
            }
            page.put("missing", missing);
            return page;
        });
    }

    /** Some at a time, as long as the page is not full. */
    private CompletionStage<List<Map<String, Object>>> described(
            Caller caller, Query query, List<Map<String, Object>> left, List<Map<String, Object>> done) {
        int offsets = done.stream().mapToInt(GroupDescriptions::partitions).sum();
        if (left.isEmpty() || offsets >= OFFSETS_MAX) {
            return CompletableFuture.completedFuture(done);
        }
        int some = Math.min(AT_ONCE, left.size());
        List<CompletableFuture<Map<String, Object>>> asked = left.subList(0, some).stream()
                .map(entry -> described(caller, query, entry))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenCompose(all -> {
            asked.forEach(answer -> done.add(answer.join()));
            return described(caller, query, left.subList(some, left.size()), done);
        });
    }

    /** One that can't be asked about now keeps its line, and says why; so does one that is deleted meanwhile. */
    private CompletableFuture<Map<String, Object>> described(Caller caller, Query query, Map<String, Object> entry) {
        if (!caller.may(Operation.DESCRIBE, Resource.group((String) entry.get(GROUP)))) {
            entry.put(PROBLEM, "The details need the right DESCRIBE on the group.");
            return CompletableFuture.completedFuture(entry);
        }
        return CompletableFuture.completedFuture((String) entry.get(GROUP))
                .thenCompose(group -> descriptions.describe(caller, group, query::wantsTopic))
                .exceptionally(failure -> {
                    Throwable cause = failure instanceof CompletionException && failure.getCause() != null
                            ? failure.getCause()
                            : failure;
                    if (!(cause instanceof ProblemException told)) {
                        throw new CompletionException(cause);
                    }
                    Map<String, Object> line = new LinkedHashMap<>(entry);
                    line.put(PROBLEM, told.problem().detail());
                    return line;
                });
    }

    /** Adds the groups of another node from a name on. */
    private CompletableFuture<List<Map<String, Object>>> listOf(
            int broker, String after, List<Map<String, Object>> found, Set<Integer> missing) {
        String path = "/v1/groups?limit=" + FORWARDED_MAX
                + (after.isEmpty() ? "" : "&after=" + URLEncoder.encode(after, StandardCharsets.UTF_8));
        return CompletableFuture.completedFuture(path)
                .thenCompose(asked -> others.get(broker, asked))
                .thenCompose(answer -> {
                    answer.path("missing").forEach(id -> missing.add(id.asInt()));
                    for (JsonNode group : answer.path("groups")) {
                        found.add(entry(
                                group.path(GROUP).asText(),
                                group.path("type").asText(GroupType.CLASSIC.label()),
                                group.path("state").asText(),
                                group.path("protocolType").asText()));
                    }
                    return answer.has("next")
                            ? listOf(broker, answer.path("next").asText(), found, missing)
                            : CompletableFuture.completedFuture(found);
                })
                .exceptionally(failure -> {
                    missing.add(broker);
                    return found;
                });
    }

    private List<Map<String, Object>> listed(Listed listed, Set<Integer> missing) {
        if (listed.error() != ErrorCode.NONE) {
            missing.add(node.id());
        }
        return listed.groups().stream()
                .map(group -> entry(group.groupId(), group.type(), group.state(), group.protocolType()))
                .toList();
    }

    private static Map<String, Object> entry(String group, String type, String state, String protocolType) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put(GROUP, group);
        entry.put("type", type);
        entry.put("state", state);
        entry.put("protocolType", protocolType);
        return entry;
    }
}
