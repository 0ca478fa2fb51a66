/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.BrokerInfo;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.kafka.api.AdvertisedAddress;
import io.sluice.kafka.api.AdvertisedAddress.HostPort;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.api.TopicIds;
import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.Job;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;

/**
 * Brokers, topics and who leads what. Asking for a topic that is not there makes it, where that is allowed; the answer waits until it serves.
 *
 * <p>Which topics: all for null (in version 0, for none); else those named, from version 12 on also by id alone.
 */
final class MetadataHandler implements ApiHandler<MetadataRequestData, MetadataResponseData> {
    private static final String API = "Metadata";
    private static final short NULL_MEANS_ALL = 1;
    private static final short LISTENER_ERRORS = 6;
    private static final short IDS_WITHOUT_NAMES = 12;

    private final Node node;
    private final AdvertisedAddress advertised;
    private final TopicCreator creator;

    MetadataHandler(HandlerServices services) {
        this.node = services.node();
        this.advertised = services.advertised();
        this.creator = new TopicCreator(services);
    }

    @Override
    public short apiKey() {
        return 3;
    }

    @Override
    public CompletionStage<MetadataResponseData> handle(RequestContext context, MetadataRequestData request) {
        Set<String> missing = missing(context, request);
        if (missing.isEmpty()) {
            return leadersKnown(context, request).thenApply(known -> answer(context, request));
        }
        return creator.create(context, missing).handle((made, failure) -> answer(context, request));
    }

    /**
     * Completes when the partitions are led that an administrator asks for, or after a moment. Java's admin client has no back-off of its own here: where a leader is
     * missing, it asks again at once. Its requests are told by making no topics.
     */
    private CompletionStage<Void> leadersKnown(RequestContext context, MetadataRequestData request) {
        if (request.allowAutoTopicCreation() || wantsAll(context, request)) {
            return CompletableFuture.completedFuture(null);
        }
        MetadataImage image = node.metadata();
        return CompletableFuture.allOf(request.topics().stream()
                .map(topic ->
                        topic.name() == null ? image.topic(TopicIds.of(topic.topicId())) : image.topic(topic.name()))
                .flatMap(Optional::stream)
                .filter(topic -> isVisible(context, topic.name()))
                .map(topic -> node.leadersKnown(
                                topic.id(),
                                IntStream.range(0, topic.partitions().size()))
                        .toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }

    /** The topics that this request makes. */
    private Set<String> missing(RequestContext context, MetadataRequestData request) {
        if (wantsAll(context, request) || !createsTopics(context, request)) {
            return Set.of();
        }
        Set<String> missing = new LinkedHashSet<>();
        MetadataImage image = node.metadata();
        for (MetadataRequestTopic topic : request.topics()) {
            String name = topic.name();
            if (name != null
                    && !hasIdTooEarly(context, topic)
                    && image.topic(name).isEmpty()
                    && TopicNames.violation(name).isEmpty()
                    && isVisible(context, name)
                    && mayCreate(context, name)) {
                missing.add(name);
            }
        }
        return missing;
    }

    /** A producer always asks for it, so one of SQL would bring back the topic of a dropped stream. */
    private boolean createsTopics(RequestContext context, MetadataRequestData request) {
        return request.allowAutoTopicCreation()
                && node.settings().autoCreateTopics()
                && !(context.access().session().identity().job().orElse(null) instanceof Job.Query);
    }

    private static boolean isVisible(RequestContext context, String topic) {
        return context.access().allows(Operation.DESCRIBE, Resource.topic(topic));
    }

    /** Not audited: {@link #byName} reports the denial. */
    private static boolean mayCreate(RequestContext context, String topic) {
        Access access = context.access();
        return access.allows(Operation.CREATE, access.orCluster(Operation.CREATE, Resource.topic(topic)));
    }

    /** The field is there from version 10 on, but means nothing before 12. */
    private static boolean hasIdTooEarly(RequestContext context, MetadataRequestTopic topic) {
        return context.apiVersion() < IDS_WITHOUT_NAMES && !topic.topicId().equals(Uuid.ZERO_UUID);
    }

    private static boolean wantsAll(RequestContext context, MetadataRequestData request) {
        return request.topics() == null
                || (context.apiVersion() < NULL_MEANS_ALL && request.topics().isEmpty());
    }

    private MetadataResponseData answer(RequestContext context, MetadataRequestData request) {
        MetadataImage image = node.metadata();
        MetadataResponseData response =
                new MetadataResponseData().setClusterId(image.clusterId()).setControllerId(node.controllerId());
        Set<Integer> live = node.liveBrokers();
        Set<Integer> withoutListener = new HashSet<>();
        for (BrokerInfo broker : image.brokers().values()) {
            if (!live.contains(broker.id())) {
                continue;
            }
            HostPort address = advertised.find(broker, context).orElse(null);
            if (address == null) {
                withoutListener.add(broker.id());
                continue;
            }
            response.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(broker.id())
                            .setHost(address.host())
                            .setPort(address.port())
                            .setRack(broker.rack()));
        }
        if (wantsAll(context, request)) {
            for (TopicInfo topic : image.topics().values()) {
                if (isVisible(context, topic.name())) {
                    response.topics().add(found(image, topic));
                }
            }
        } else {
            addNamed(context, request, image, response);
        }
        if (!withoutListener.isEmpty()) {
            hideLeaders(context, response, withoutListener);
        }
        if (request.includeTopicAuthorizedOperations()) {
            for (MetadataResponseTopic topic : response.topics()) {
                if (topic.name() != null && topic.errorCode() != ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
                    topic.setTopicAuthorizedOperations(AuthorizedOperations.topic(context, topic.name()));
                }
            }
        }
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.cluster(context));
        }
        return response;
    }

    /** The client cannot reach these brokers, because they lack the listener that it uses. */
    private static void hideLeaders(RequestContext context, MetadataResponseData response, Set<Integer> brokers) {
        ErrorCode error =
                context.apiVersion() >= LISTENER_ERRORS ? ErrorCode.LISTENER_NOT_FOUND : ErrorCode.LEADER_NOT_AVAILABLE;
        response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> brokers.contains(partition.leaderId()))
                .forEach(partition -> partition.setLeaderId(-1).setErrorCode(error.code()));
    }

    private void addNamed(
            RequestContext context, MetadataRequestData request, MetadataImage image, MetadataResponseData response) {
        Set<String> names = new LinkedHashSet<>();
        Set<UUID> ids = new LinkedHashSet<>();
        for (MetadataRequestTopic topic : request.topics()) {
            if (context.apiVersion() < IDS_WITHOUT_NAMES && (topic.name() == null || hasIdTooEarly(context, topic))) {
                response.topics()
                        .add(ResponseEntries.metadataResponseTopic()
                                .setErrorCode(ErrorCode.INVALID_REQUEST.code())
                                .setName(topic.name() == null ? "" : topic.name())
                                .setTopicId(topic.topicId()));
            } else if (!topic.topicId().equals(Uuid.ZERO_UUID)) {
                if (ids.add(TopicIds.of(topic.topicId()))) {
                    response.topics().add(byId(context, image, topic));
                }
            } else if (topic.name() == null || names.add(topic.name())) {
                response.topics().add(byName(context, image, topic.name(), createsTopics(context, request)));
            }
        }
    }

    private MetadataResponseTopic byId(RequestContext context, MetadataImage image, MetadataRequestTopic topic) {
        return image.topic(TopicIds.of(topic.topicId()))
                .map(info -> context.access().check(API, Operation.DESCRIBE, Resource.topic(info.name()))
                        ? found(image, info)
                        : denied(null).setTopicId(topic.topicId()))
                .orElseGet(() -> ResponseEntries.metadataResponseTopic()
                        .setErrorCode(ErrorCode.UNKNOWN_TOPIC_ID.code())
                        .setName(null)
                        .setTopicId(topic.topicId()));
    }

    private MetadataResponseTopic byName(RequestContext context, MetadataImage image, String name, boolean creates) {
        if (name == null) {
            return ResponseEntries.metadataResponseTopic()
                    .setErrorCode(ErrorCode.INVALID_REQUEST.code())
                    .setName(null);
        }
        if (!context.access().check(API, Operation.DESCRIBE, Resource.topic(name))) {
            return denied(name);
        }
        Optional<TopicInfo> info = image.topic(name);
        if (info.isPresent()) {
            return found(image, info.get());
        }
        if (creates && !context.access().checkOrCluster(API, Operation.CREATE, Resource.topic(name))) {
            return denied(name);
        }
        ErrorCode error = TopicNames.violation(name).isPresent()
                ? ErrorCode.INVALID_TOPIC_EXCEPTION
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        return ResponseEntries.metadataResponseTopic()
                .setErrorCode(error.code())
                .setName(name);
    }

    private static MetadataResponseTopic denied(String name) {
        return ResponseEntries.metadataResponseTopic()
                .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                .setName(name);
    }

    private MetadataResponseTopic found(MetadataImage image, TopicInfo info) {
        MetadataResponseTopic topic = ResponseEntries.metadataResponseTopic()
                .setName(info.name())
                .setTopicId(TopicIds.of(info.id()))
                .setIsInternal(info.internal())
                .setPartitions(new ArrayList<>(info.partitions().size()));
        List<MetadataResponsePartition> partitions = topic.partitions();
        for (PartitionInfo partition : info.partitions()) {
            PartitionState state = PartitionState.of(node, image, info, partition);
            partitions.add(new MetadataResponsePartition()
                    .setErrorCode(state.error().code())
                    .setPartitionIndex(state.partition())
                    .setLeaderId(state.leader())
                    .setLeaderEpoch(state.leaderEpoch())
                    .setReplicaNodes(state.replicas())
                    .setIsrNodes(state.inSync())
                    .setOfflineReplicas(state.offline()));
        }
        return topic;
    }
}
