/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.relay.RelayLimits;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.node.ServiceContext;
import io.sluice.node.lag.GroupLags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Asks every coordinator of readers what they need, wherever it runs.
 *
 * <pre>
 *   request    string internal topic, i32 its partition, list of (uuid topicId, i32 partition)
 *   response   string problem or null, list of (uuid topicId, i32 partition, i64 offset, string reader)
 * </pre>
 */
final class NeedRelay implements RelayedService<NeedRelay.Request, NeedRelay.Response> {
    static final int TIMEOUT_MS = 30_000;
    /** The response for so many partitions fits one message. */
    static final int PARTITIONS_MAX = 300;

    private static final RelayLimits LIMITS = new RelayLimits(10_000, 192 << 10, "limit");

    record Request(String topic, int shard, List<ReplicaKey> partitions) {}

    /** @param problem null if the needs are known */
    record Response(String problem, List<Need> needs) {}

    private final ServiceContext context;
    private final Map<String, ReaderKind> kinds;
    private final RequestRelay<Request, Response> relay;

    NeedRelay(ServiceContext context, List<ReaderKind> kinds) {
        this.context = context;
        this.kinds =
                kinds.stream().collect(Collectors.toMap(kind -> kind.topic().topic(), kind -> kind));
        this.relay = new RequestRelay<>(
                this,
                new RelayLink(
                        context.tree().services(),
                        "retention",
                        context.peers(),
                        LIMITS,
                        new RelayMeters(),
                        Optional.empty()));
    }

    /** The lowest need of each partition that has one. It fails unless every coordinator has answered. */
    CompletableFuture<Map<ReplicaKey, Need>> ask(List<ReplicaKey> partitions) {
        MetadataImage image = context.images().image();
        List<CompletableFuture<Response>> responses = new ArrayList<>();
        for (ReaderKind kind : kinds.values()) {
            TopicInfo topic = image.topic(kind.topic().topic())
                    .filter(TopicInfo::internal)
                    .orElse(null);
            for (int shard = 0; topic != null && shard < topic.partitions().size(); shard++) {
                int broker = context.leaderships().leader(topic.id(), shard).broker();
                responses.add(relay.ask(broker, new Request(topic.name(), shard, partitions), TIMEOUT_MS));
            }
        }
        return GroupLags.all(responses)
                .thenApply(all -> Need.lowest(all.stream().flatMap(response -> {
                    if (response.problem() != null) {
                        throw new IllegalStateException(response.problem());
                    }
                    return response.needs().stream();
                })));
    }

    @Override
    public void submit(Request request, Consumer<Response> reply) {
        kinds.get(request.topic())
                .needs(request.shard(), Set.copyOf(request.partitions()))
                .handle((needs, failure) -> failure == null
                        ? new Response(
                                null, List.copyOf(Need.lowest(needs.stream()).values()))
                        : new Response(subject(request) + ": " + failure.getMessage(), List.of()))
                .thenAccept(reply);
    }

    @Override
    public Response failed(Request request, ErrorCode error) {
        return new Response(subject(request) + ": " + error, List.of());
    }

    @Override
    public String subject(Request request) {
        return request.topic() + "-" + request.shard();
    }

    @Override
    public byte[] encode(Request request) {
        return new ByteWriter()
                .string(request.topic())
                .i32(request.shard())
                .list(request.partitions(), NeedRelay::write)
                .toBytes();
    }

    @Override
    public Request decode(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> new Request(in.string(), in.i32(), in.list(NeedRelay::key)));
    }

    @Override
    public byte[] encodeResponse(Request request, Response response) {
        return new ByteWriter()
                .string(response.problem())
                .list(
                        response.needs(),
                        (out, need) ->
                                write(out, need.partition()).i64(need.offset()).string(need.reader()))
                .toBytes();
    }

    @Override
    public Response decodeResponse(Request request, byte[] bytes) {
        return ByteReader.readAll(
                bytes,
                in -> new Response(in.string(), in.list(each -> new Need(key(each), each.i64(), each.string()))));
    }

    private static ByteWriter write(ByteWriter out, ReplicaKey key) {
        return out.uuid(key.topicId()).i32(key.partition());
    }

    private static ReplicaKey key(ByteReader in) {
        return new ReplicaKey(in.uuid(), in.i32());
    }
}
