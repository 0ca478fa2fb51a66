/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import akka.cluster.typed.Cluster;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.cluster.relay.RelayLimits;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.message.Reason;
import io.sluice.node.ServiceContext;
import io.sluice.security.identity.UserText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Takes requests about sessions to the node that can answer them. It uses Akka's remoting, which keeps a Disconnect
 * behind its Connect.
 */
public final class SessionRelay implements SessionAccess, Clients {
    /** What fits into a frame of Akka remoting. A local coordinator takes no more, so that a session can move. */
    private static final int MESSAGE_BYTES = 192 << 10;

    /** Remoting drops messages beyond 3,072 for a node, so further requests wait and are repeated. */
    private static final int REQUESTS_MAX = 1_000;

    private static final int RESPONSE_CHUNKS_MAX = 16;
    private static final int ATTEMPT_MS = 10_000;

    private final ServiceContext context;
    private final MqttMetrics metrics;
    private final CoordinatorLocator locator;
    private final RequestRepeater repeater;
    private final RequestRelay<SessionRequest, SessionResponse> relay;

    /** @param local serves the requests for this node */
    public SessionRelay(
            ServiceContext context, MqttMetrics metrics, BiConsumer<SessionRequest, Consumer<SessionResponse>> local) {
        this.context = context;
        this.metrics = metrics;
        this.locator = context.locator(SessionCoordinators.TOPIC);
        this.repeater = new RequestRepeater(new Remoting(), context.steadyClock());
        RelayLimits limits = new RelayLimits(REQUESTS_MAX, MESSAGE_BYTES, "limit");
        this.relay = new RequestRelay<>(
                new Served(local),
                new RelayLink(
                        context.tree().services(),
                        "mqtt-session",
                        context.peers(),
                        limits,
                        new RelayMeters(),
                        Optional.empty()));
    }

    /** The process of this node. */
    public Owner.NodeProcess self() {
        return new Owner.NodeProcess(
                context.peers().self(),
                Cluster.get(context.system()).selfMember().uniqueAddress().longUid());
    }

    boolean isAlive(Owner.NodeProcess process) {
        return context.peers().isPresent(process.node(), process.incarnation()) || process.equals(self());
    }

    @Override
    public CompletableFuture<SessionResponse> ask(SessionRequest request) {
        if (request instanceof SessionRequest.Save && isTooLarge(request)) {
            metrics.reached(MqttMetrics.Limit.SESSION_BYTES);
            return CompletableFuture.completedFuture(new SessionResponse.Refused(new Reason(
                    Reason.QUOTA_EXCEEDED, "The session is larger than 192 KiB. Use fewer or shorter filters.")));
        } else if (request instanceof SessionRequest.Disconnect end && end.state() != null && isTooLarge(end)) {
            return ask(new SessionRequest.Disconnect(
                    end.clientId(), end.owner(), null, end.expirySeconds(), end.withWill()));
        }
        return repeater.ask(request);
    }

    private static boolean isTooLarge(SessionRequest request) {
        return SessionMessages.encode(request).length > MESSAGE_BYTES;
    }

    private int brokerOf(SessionRequest request) {
        return switch (request) {
            case SessionRequest.Evict evict -> evict.owner().process().node();
            case SessionRequest.LiveFilters live -> live.node();
            default -> locator.broker(partitions -> SessionCoordinators.partitionOf(request, partitions));
        };
    }

    @Override
    public CompletionStage<Page> list(String prefix, String search, String after, int limit) {
        List<CompletableFuture<SessionResponse>> parts = IntStream.range(0, locator.partitions())
                .mapToObj(partition -> ask(new SessionRequest.Describe(partition, prefix, search, after, limit)))
                .toList();
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new)).thenApply(all -> {
            List<Page> pages = parts.stream()
                    .map(part -> ((SessionResponse.Described) answered(part.join())).page())
                    .toList();
            List<ClientSummary> found = pages.stream()
                    .flatMap(page -> page.clients().stream())
                    .sorted(Comparator.comparing(ClientSummary::clientId))
                    .toList();
            return new Page(
                    found.subList(0, Math.min(limit, found.size())),
                    pages.stream().mapToLong(Page::total).sum(),
                    pages.stream().mapToLong(Page::connected).sum(),
                    found.size() > limit || pages.stream().anyMatch(Page::more));
        });
    }

    @Override
    public CompletionStage<Optional<Filters>> filters(String clientId) {
        return list(clientId, "", "", 1)
                .thenCompose(page -> page.clients().stream()
                        .filter(client -> client.clientId().equals(clientId))
                        .map(client -> ask(
                                client.node() < 0
                                        ? new SessionRequest.StoredFilters(clientId)
                                        : new SessionRequest.LiveFilters(client.node(), clientId)))
                        .findFirst()
                        .orElse(CompletableFuture.completedFuture(SessionResponse.Done.INSTANCE))
                        .thenApply(response -> answered(response) instanceof SessionResponse.Listed(Filters filters)
                                ? Optional.of(filters)
                                : Optional.empty()));
    }

    @Override
    public CompletionStage<Boolean> remove(String clientId) {
        return locator.partitions() == 0
                ? CompletableFuture.completedFuture(false)
                : ask(new SessionRequest.Remove(clientId))
                        .thenApply(response -> answered(response) instanceof SessionResponse.Done);
    }

    private static SessionResponse answered(SessionResponse response) {
        if (response instanceof SessionResponse.Failed failed) {
            throw new IllegalStateException("a coordinator of MQTT sessions has answered " + failed.error());
        }
        return response;
    }

    private final class Remoting implements RequestRepeater.Transport {
        @Override
        public CompletableFuture<SessionResponse> send(SessionRequest request) {
            return relay.ask(brokerOf(request), request, ATTEMPT_MS);
        }

        @Override
        public void schedule(long delayMs, Runnable task) {
            context.system()
                    .scheduler()
                    .scheduleOnce(
                            Duration.ofMillis(delayMs), task, context.system().executionContext());
        }

        @Override
        public boolean isAlive(Owner.NodeProcess process) {
            return SessionRelay.this.isAlive(process);
        }

        @Override
        public int partitionOf(SessionRequest.OfClient request) {
            return SessionCoordinators.partitionOf(request, Math.max(1, locator.partitions()));
        }
    }

    private record Served(BiConsumer<SessionRequest, Consumer<SessionResponse>> local)
            implements RelayedService<SessionRequest, SessionResponse> {
        @Override
        public void submit(SessionRequest request, Consumer<SessionResponse> reply) {
            local.accept(request, reply);
        }

        @Override
        public int maxResponseChunks() {
            return RESPONSE_CHUNKS_MAX;
        }

        /** The relay says that the coordinator is not available if it has not sent the request. */
        @Override
        public SessionResponse failed(SessionRequest request, ErrorCode error) {
            return error == ErrorCode.COORDINATOR_NOT_AVAILABLE
                    ? SessionResponse.Failed.PUT_OFF
                    : new SessionResponse.Failed(error);
        }

        @Override
        public String subject(SessionRequest request) {
            return request instanceof SessionRequest.OfClient one ? UserText.quoted(one.clientId()) : "list";
        }

        @Override
        public byte[] encode(SessionRequest request) {
            return SessionMessages.encode(request);
        }

        @Override
        public SessionRequest decode(byte[] bytes) {
            return ByteReader.readAll(bytes, SessionMessages::readRequest);
        }

        @Override
        public byte[] encodeResponse(SessionRequest request, SessionResponse response) {
            return SessionMessages.encode(response);
        }

        @Override
        public SessionResponse decodeResponse(SessionRequest request, byte[] bytes) {
            return ByteReader.readAll(bytes, SessionMessages::readResponse);
        }
    }
}
