/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage.BrokerInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.kafka.api.AdvertisedAddress;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.CoordinatorTopic;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;

/** FindCoordinator: which broker leads the partition that stores a group or a transactional id. */
final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequestData, FindCoordinatorResponseData> {
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final int FIRST_WITH_MANY_KEYS = 4;

    private final Node node;
    private final AdvertisedAddress advertised;
    private final CoordinatorTopic groups;
    private final CoordinatorTopic transactions;

    FindCoordinatorHandler(Node node, AdvertisedAddress advertised) {
        this.node = node;
        this.advertised = advertised;
        this.groups = new CoordinatorTopic(node, InternalTopic.CONSUMER_OFFSETS);
        this.transactions = new CoordinatorTopic(node, InternalTopic.TRANSACTION_STATE);
    }

    @Override
    public short apiKey() {
        return 10;
    }

    @Override
    public CompletionStage<FindCoordinatorResponseData> handle(
            RequestContext context, FindCoordinatorRequestData request) {
        if (request.keyType() != GROUP && request.keyType() != TRANSACTION) {
            return refuse(
                    context,
                    request,
                    "This broker coordinates consumer groups (key type 0) and transactions (1), not key type "
                            + request.keyType());
        }

        CoordinatorTopic kind = request.keyType() == GROUP ? groups : transactions;
        return kind.get()
                .thenCompose(topic -> leadersKnown(kind, keys(context, request), topic)
                        .thenCompose(known -> anyLacksListener(context, kind, keys(context, request), topic)
                                ? pause()
                                : CompletableFuture.<Void>completedFuture(null))
                        .thenApply(known -> respond(context, request, key -> coordinator(context, kind, topic, key))));
    }

    private static CompletionStage<FindCoordinatorResponseData> refuse(
            RequestContext context, FindCoordinatorRequestData request, String reason) {
        return CompletableFuture.completedFuture(
                respond(context, request, key -> failed(key, ErrorCode.INVALID_REQUEST, reason)));
    }

    private static List<String> keys(RequestContext context, FindCoordinatorRequestData request) {
        return context.apiVersion() >= FIRST_WITH_MANY_KEYS ? request.coordinatorKeys() : List.of(request.key());
    }

    /**
     * Completes when there is a coordinator for each key, or after a moment. Java's admin client has no back-off of its own here: told that there is none, it
     * asks again at once.
     */
    private CompletionStage<Void> leadersKnown(CoordinatorTopic kind, List<String> keys, Optional<TopicInfo> topic) {
        if (topic.isEmpty()) {
            return pause();
        }
        return node.leadersKnown(topic.get().id(), keys.stream().mapToInt(key -> kind.partitionOf(key, topic.get())));
    }

    /** Such a coordinator is not available to this client, which must be slowed down as if there were none. */
    private boolean anyLacksListener(
            RequestContext context, CoordinatorTopic kind, List<String> keys, Optional<TopicInfo> topic) {
        return topic.isPresent()
                && keys.stream()
                        .map(key -> leader(topic.get(), kind.partitionOf(key, topic.get())))
                        .anyMatch(broker -> broker != null
                                && advertised.find(broker, context).isEmpty());
    }

    private CompletionStage<Void> pause() {
        return new CompletableFuture<Void>()
                .completeOnTimeout(null, node.settings().leaderWaitMaxMs(), TimeUnit.MILLISECONDS);
    }

    /** Null if there is none. */
    private BrokerInfo leader(TopicInfo topic, int partition) {
        return node.metadata()
                .brokers()
                .get(node.leadership(topic.id(), partition).brokerId());
    }

    private static FindCoordinatorResponseData respond(
            RequestContext context, FindCoordinatorRequestData request, Function<String, Coordinator> find) {
        FindCoordinatorResponseData response = new FindCoordinatorResponseData();
        if (context.apiVersion() >= FIRST_WITH_MANY_KEYS) {
            request.coordinatorKeys().forEach(key -> response.coordinators().add(find.apply(key)));
            return response;
        }
        Coordinator only = find.apply(request.key());
        return response.setErrorCode(only.errorCode())
                .setErrorMessage(only.errorMessage())
                .setNodeId(only.nodeId())
                .setHost(only.host())
                .setPort(only.port());
    }

    private Coordinator coordinator(
            RequestContext context, CoordinatorTopic kind, Optional<TopicInfo> topic, String key) {
        if (topic.isEmpty()) {
            return unavailable(key, kind.name() + " does not exist yet");
        }
        int partition = kind.partitionOf(key, topic.get());
        BrokerInfo broker = leader(topic.get(), partition);
        if (broker == null) {
            return unavailable(key, kind.name() + "-" + partition + " has no leader");
        }
        AdvertisedAddress.HostPort address = advertised.find(broker, context).orElse(null);
        if (address == null) {
            return unavailable(
                    key, "the coordinator, broker " + broker.id() + ", has no listener " + context.listener());
        }
        return new Coordinator()
                .setKey(key)
                .setNodeId(broker.id())
                .setHost(address.host())
                .setPort(address.port())
                .setErrorCode(ErrorCode.NONE.code())
                .setErrorMessage("");
    }

    private static Coordinator unavailable(String key, String why) {
        return failed(key, ErrorCode.COORDINATOR_NOT_AVAILABLE, why);
    }

    private static Coordinator failed(String key, ErrorCode error, String message) {
        return new Coordinator()
                .setKey(key)
                .setNodeId(-1)
                .setHost("")
                .setPort(-1)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
