/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.api;

import io.sluice.actors.group.GroupPlacement;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The internal topic of one kind of coordinator, created on first use. The caller waits until its partitions are ready, so the first
 * client of a new broker does not have to retry.
 */
public final class CoordinatorTopic {
    private static final Logger log = LoggerFactory.getLogger(CoordinatorTopic.class);
    private static final int CREATE_TIMEOUT_MS = 10_000;

    private final Node node;
    private final InternalTopic internal;
    /** Set while the topic is being made, so that it is asked for once. */
    private final AtomicReference<CompletableFuture<Optional<TopicInfo>>> making = new AtomicReference<>();

    public CoordinatorTopic(Node node, InternalTopic internal) {
        this.node = node;
        this.internal = internal;
    }

    public String name() {
        return internal.topic();
    }

    /** The partition that stores a group or a transactional id. */
    public int partitionOf(String key, TopicInfo topic) {
        int partitions = topic.partitions().size();
        return internal.equals(InternalTopic.CONSUMER_OFFSETS)
                ? GroupPlacement.of(node.metadata().placesGroupsLikeKafka()).partitionOf(key, partitions)
                : TransactionCoordinators.partitionOf(key, partitions);
    }

    /** The topic; empty if it could not be made. */
    public CompletionStage<Optional<TopicInfo>> get() {
        Optional<TopicInfo> topic = node.metadata().topic(internal.topic());
        return topic.isPresent() ? CompletableFuture.completedFuture(topic) : make();
    }

    private CompletionStage<Optional<TopicInfo>> make() {
        CompletableFuture<Optional<TopicInfo>> made = new CompletableFuture<>();
        CompletableFuture<Optional<TopicInfo>> underWay = making.compareAndExchange(null, made);
        if (underWay != null) {
            return underWay;
        }
        node.controller().internalTopic(internal, CREATE_TIMEOUT_MS).whenComplete((result, failure) -> {
            making.set(null);
            if (failure != null) {
                log.error("could not create {}", internal.topic(), failure);
            } else {
                report(result);
            }
            made.complete(node.metadata().topic(internal.topic()));
        });
        return made;
    }

    private static void report(TopicResult result) {
        if (result.error() != ErrorCode.NONE && result.error() != ErrorCode.TOPIC_ALREADY_EXISTS) {
            log.warn("could not create {}: {} {}", result.name(), result.error(), result.message());
        }
    }
}
