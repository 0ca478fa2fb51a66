/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.forward;

import com.fasterxml.jackson.databind.DeserializationFeature;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Collects what only each node knows. A node asks the others with a route that clients use too, and each answers
 * with its own part. The parts are not filtered, so the asking node applies the client's rights.
 *
 * @param blocking parses the parts
 */
public record Reports(Node node, OtherNodes others, Executor blocking) {
    private static final long TIMEOUT_SECONDS = 5;

    /** @param missing live nodes that have not answered or serve no HTTP */
    public record Collected<T>(List<T> parts, SortedSet<Integer> missing) {}

    /** Whether the request is that of another node for this node's part. */
    public static boolean isAsked(Exchange exchange) {
        if (!OtherNodes.isForwarded(exchange)) {
            return false;
        }
        exchange.caller().require(Operation.CLUSTER_ACTION, Resource.CLUSTER);
        return true;
    }

    /** Never fails. */
    public <T> CompletableFuture<Collected<T>> collect(String path, Class<T> type, Supplier<CompletionStage<T>> own) {
        Map<Integer, CompletableFuture<T>> asked = new TreeMap<>();
        for (int broker : node.liveBrokers()) {
            if (broker != node.id()) {
                asked.put(
                        broker,
                        orNull(() -> others.report(broker, path).thenApplyAsync(json -> parse(json, type), blocking)));
            }
        }
        asked.put(node.id(), orNull(own));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Collected<T> collected = new Collected<>(new ArrayList<>(), new TreeSet<>());
                    asked.forEach((broker, part) -> {
                        if (part.join() == null) {
                            collected.missing().add(broker);
                        } else {
                            collected.parts().add(part.join());
                        }
                    });
                    return collected;
                });
    }

    private static <T> CompletableFuture<T> orNull(Supplier<CompletionStage<T>> request) {
        return CompletableFuture.completedFuture(request)
                .thenCompose(Supplier::get)
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> null);
    }

    /** A later version may have more members. */
    private static <T> T parse(byte[] json, Class<T> type) {
        try {
            return Json.MAPPER
                    .readerFor(type)
                    .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
