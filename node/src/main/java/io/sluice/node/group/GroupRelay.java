/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupPlacement;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends requests to the coordinators of consumer groups, on this node or another, and serves those of other nodes. */
public final class GroupRelay implements GroupAccess {
    /** The offsets or the description of a group with 10,000 partitions take about a megabyte. */
    private static final int MAX_RESPONSE_CHUNKS = 64;

    private final CoordinatorLocator locator;
    private final Supplier<? extends MetadataImage> images;
    private final RequestRelay<GroupRequest<?>, GroupResponse> relay;

    /** @param coordinators those of this node */
    public GroupRelay(
            GroupCoordinators coordinators,
            Supplier<? extends MetadataImage> images,
            CoordinatorLocator locator,
            RelayLink link) {
        this.images = images;
        this.locator = locator;
        this.relay = new RequestRelay<>(new Service(coordinators), link);
    }

    @Override
    @SuppressWarnings("unchecked") // a request is answered with its own response type
    public <R extends GroupResponse> CompletableFuture<R> ask(GroupRequest<R> request, int timeoutMs) {
        Optional<R> refusal = GroupFeatures.refusal(request, images.get());
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        int broker = locator.broker(partitions ->
                GroupPlacement.of(images.get().placesGroupsLikeKafka()).partitionOf(request.groupId(), partitions));
        return (CompletableFuture<R>) relay.ask(broker, request, timeoutMs);
    }

    private record Service(GroupCoordinators coordinators) implements RelayedService<GroupRequest<?>, GroupResponse> {
        @Override
        public void submit(GroupRequest<?> request, Consumer<GroupResponse> reply) {
            coordinators.submit(widened(request), reply);
        }

        @Override
        public void abandon(GroupRequest<?> request, Consumer<GroupResponse> reply) {
            coordinators.abandon(widened(request), reply);
        }

        /** A coordinator finds an abandoned request by the identity of its reply, so the reply can't be wrapped. */
        @SuppressWarnings("unchecked")
        private static GroupRequest<GroupResponse> widened(GroupRequest<?> request) {
            return (GroupRequest<GroupResponse>) request;
        }

        @Override
        public int maxResponseChunks() {
            return MAX_RESPONSE_CHUNKS;
        }

        @Override
        public GroupResponse failed(GroupRequest<?> request, ErrorCode error) {
            return request.failed(error);
        }

        @Override
        public String subject(GroupRequest<?> request) {
            return request.groupId();
        }

        @Override
        public byte[] encode(GroupRequest<?> request) {
            return GroupCodec.encode(request);
        }

        @Override
        public GroupRequest<?> decode(byte[] bytes) {
            return GroupCodec.decode(bytes);
        }

        @Override
        public byte[] encodeResponse(GroupRequest<?> request, GroupResponse response) {
            return GroupCodec.encodeAnswer(request, response);
        }

        @Override
        public GroupResponse decodeResponse(GroupRequest<?> request, byte[] bytes) {
            return GroupCodec.decodeAnswer(request, bytes);
        }
    }
}
