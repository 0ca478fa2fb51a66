/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.cluster.leadership.Leadership;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RefusedRequests;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** One request of a session: checks its partitions, passes on its acknowledgements and collects the outcomes. */
final class ShareExchange {

    private static final int MAX_RANGES = 200_000;

    /** The address of a new leader. */
    record Endpoint(int id, String host, int port, String rack) {}

    final RequestContext context;
    final ShareSession session;
    final int lockMs;
    private final HandlerServices services;
    private final String action;
    private final MetadataImage image;
    private final Map<UUID, Boolean> readable = new HashMap<>();
    private final Map<UUID, Map<Integer, PartitionOutcome>> outcomes = new LinkedHashMap<>();
    private final List<CompletableFuture<?>> acknowledging = new ArrayList<>();
    private int ranges;

    /** @param action the name of the API, for the audit log */
    ShareExchange(HandlerServices services, RequestContext context, String action, ShareSession session) {
        this.services = services;
        this.context = context;
        this.action = action;
        this.session = session;
        this.image = services.node().metadata();
        this.lockMs = session.partitions.config(session.id.group()).lockMs();
    }

    void logErrors() {
        for (Map<Integer, PartitionOutcome> topic : outcomes.values()) {
            for (PartitionOutcome outcome : topic.values()) {
                ShareResponse acknowledged = outcome.acknowledged;
                RefusedRequests.log(context, acknowledged.error(), session.id::group, acknowledged.message());
                RefusedRequests.log(context, outcome.fetched.error(), session.id::group, null);
            }
        }
    }

    /** Whether the partition exists and the client may read it. */
    ErrorCode check(ShareKey key) {
        MetadataImage.TopicInfo topic = image.topic(key.topicId()).orElse(null);
        if (topic == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        } else if (!readable.computeIfAbsent(
                topic.id(), id -> context.access().check(action, Operation.READ, Resource.topic(topic.name())))) {
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        return key.partition() >= 0 && key.partition() < topic.partitions().size()
                ? ErrorCode.NONE
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** Includes the partition in the response. */
    PartitionOutcome outcome(ShareKey key) {
        return outcomes.computeIfAbsent(key.topicId(), id -> new LinkedHashMap<>())
                .computeIfAbsent(key.partition(), partition -> new PartitionOutcome(key));
    }

    Map<UUID, Map<Integer, PartitionOutcome>> outcomes() {
        return outcomes;
    }

    Stream<PartitionOutcome> allOutcomes() {
        return outcomes.values().stream().flatMap(topic -> topic.values().stream());
    }

    void acknowledge(ShareKey key, List<WireBatch> batches, boolean renewing) {
        PartitionOutcome outcome = outcome(key);
        ErrorCode error = check(key);
        if (error != ErrorCode.NONE) {
            outcome.acknowledged = new ShareResponse.Done(error, null);
            return;
        }
        try {
            ShareRequest.Acknowledge request = new ShareRequest.Acknowledge(
                    key, session.owner, WireBatch.parse(batches, renewing, MAX_RANGES - ranges));
            ranges += request.acknowledgements().size();
            CompletableFuture<ShareResponse> response = new CompletableFuture<>();
            acknowledging.add(response.thenAccept(done -> {
                // A request may name a partition twice. A success must not hide an error.
                if (done.error() != ErrorCode.NONE) {
                    outcome.acknowledged = done;
                }
            }));
            session.partitions.submit(request, response::complete);
            session.holdings.acknowledged(key, request.acknowledgements());
            session.endTurn();
        } catch (IllegalArgumentException invalid) {
            outcome.acknowledged = new ShareResponse.Done(ErrorCode.INVALID_REQUEST, invalid.getMessage());
        }
    }

    /** Completes when every acknowledgement has its outcome. */
    CompletionStage<Void> acknowledged() {
        return CompletableFuture.allOf(acknowledging.toArray(CompletableFuture<?>[]::new));
    }

    /** Names the new leaders of the partitions that have moved, and returns their addresses. */
    Set<Endpoint> redirect() {
        Set<Endpoint> endpoints = new LinkedHashSet<>();
        for (Map<Integer, PartitionOutcome> topic : outcomes.values()) {
            for (PartitionOutcome outcome : topic.values()) {
                if (outcome.hasMoved()) {
                    redirect(outcome, endpoints);
                }
            }
        }
        return endpoints;
    }

    private void redirect(PartitionOutcome outcome, Set<Endpoint> endpoints) {
        Leadership leader = services.node().leadership(outcome.key.topicId(), outcome.key.partition());
        MetadataImage.BrokerInfo broker = image.brokers().get(leader.brokerId());
        if (broker != null) {
            services.advertised().find(broker, context).ifPresent(address -> {
                outcome.newLeader = leader;
                endpoints.add(new Endpoint(broker.id(), address.host(), address.port(), broker.rack()));
            });
        }
    }
}
