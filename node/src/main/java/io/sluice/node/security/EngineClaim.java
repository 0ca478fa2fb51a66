/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.security;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse.Described;
import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.cluster.metadata.EngineTopics;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.engine.EngineResources;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Creates the topics of an engine, which makes its {@link EngineResources} its own. It never takes a name that a client
 * uses. An engine has no rights before this, so <b>claim before each start of its process</b>.
 */
public record EngineClaim(Node node, EngineResources resources) {
    private static final int TIMEOUT_MS = 20_000;

    /** Completes at once if all is there. A failure is an {@link IllegalStateException} with a line for the operator. */
    public CompletionStage<Void> claim() {
        return completedFuture(resources)
                .thenRun(this::requireNoTopicOfClients)
                .thenCompose(checked -> requireNoGroupOfClients())
                .thenCompose(checked -> createTopics())
                // A client may have been faster.
                .thenRun(this::requireNoTopicOfClients);
    }

    private void requireNoTopicOfClients() {
        for (String wanted : resources.topics()) {
            if (node.metadata().topic(wanted).filter(topic -> !topic.internal()).isPresent()) {
                throw taken("topic", wanted);
            }
        }
        MetadataImage image = node.metadata();
        if (resources.equals(EngineResources.SQL) && !resources.isClaimed(image)) {
            for (MetadataImage.TopicInfo topic : image.topics().values()) {
                if (topic.name().startsWith(EngineResources.QUERY_PREFIX)) {
                    throw taken("topic", topic.name());
                }
            }
        }
    }

    private CompletionStage<Void> requireNoGroupOfClients() {
        if (resources.isClaimed(node.metadata())
                || node.metadata().topic(InternalTopic.CONSUMER_OFFSETS.topic()).isEmpty()) {
            return completedFuture(null);
        }
        return node.groupAccess()
                .ask(new GroupRequest.Describe(resources.group()), TIMEOUT_MS)
                .thenAccept(this::requireMissing);
    }

    private void requireMissing(Described group) {
        if (group.error() != ErrorCode.NONE && group.error() != ErrorCode.GROUP_ID_NOT_FOUND) {
            throw new IllegalStateException(
                    "The coordinator of the group " + resources.group() + " answers " + group.error() + ". Try again.");
        } else if (group.error() == ErrorCode.NONE && !resources.isClaimed(node.metadata())) {
            throw taken("group", resources.group());
        }
    }

    private CompletionStage<Void> createTopics() {
        return CompletableFuture.allOf(resources.topics().stream()
                .filter(topic -> node.metadata().topic(topic).isEmpty())
                .map(topic -> node.controller()
                        .internalTopic(EngineTopics.named(topic).orElseThrow(), TIMEOUT_MS)
                        .thenAccept(EngineClaim::requireCreated)
                        .toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }

    private static void requireCreated(TopicResult result) {
        if (result.error() != ErrorCode.NONE) {
            throw new IllegalStateException("The topic " + result.name() + " could not be created (" + result.error()
                    + "): " + result.message());
        }
    }

    private IllegalStateException taken(String kind, String name) {
        return new IllegalStateException("The engine " + resources.engine() + " needs the " + kind + " " + name
                + ", but a client has created it. Move that client to another name, and delete the " + kind + ".");
    }
}
