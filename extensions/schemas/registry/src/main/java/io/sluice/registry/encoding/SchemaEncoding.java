/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.encoding;

import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.encoding.Side;
import io.sluice.http.record.SchemaCodec;
import io.sluice.http.record.SchemaEncoder;
import io.sluice.log.batch.Record;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.registry.store.NodeSchemas;
import io.sluice.registry.store.SchemaOrigin;
import io.sluice.schemas.SchemaLimits;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/** Serves the encoding {@code schema} of the HTTP API from the node's copy of the registry. */
public final class SchemaEncoding implements SchemaCodec {
    private final Node node;
    final NodeSchemas schemas;
    final LongAdder decoded = new LongAdder();
    final LongAdder undecodable = new LongAdder();
    final LongAdder encoded = new LongAdder();

    public SchemaEncoding(Node node, ServiceContext context, NodeSchemas schemas) {
        this.node = node;
        this.schemas = schemas;
        context.meters().counter("schemas.decoded", "keys and values that were turned into JSON", decoded);
        context.meters()
                .counter("schemas.undecodable", "keys and values that could not be turned into JSON", undecodable);
        context.meters().counter("schemas.encoded", "keys and values that were made from JSON", encoded);
    }

    /** A record, because equal decoders share their results. */
    private record Decoder(SchemaEncoding encoding, boolean keys, boolean values) implements RecordDecoder {
        @Override
        public CompletionStage<RecordDecoder.Decoded> decode(
                String topic, List<Record> records, int maxBytes, Executor executor) {
            return CompletableFuture.completedFuture(topic)
                    .thenComposeAsync(
                            name -> new Decoding(encoding, name, keys, values, maxBytes).run(records, executor),
                            executor);
        }
    }

    @Override
    public boolean hasSchemas() {
        return schemas.hasVersions();
    }

    @Override
    public RecordDecoder decoder(boolean keys, boolean values) {
        return new Decoder(this, keys, values);
    }

    @Override
    public CompletionStage<SchemaEncoder> encoder() {
        long growthMax = node.settings().longValue(SchemaLimits.DECODED_BYTES);
        return schemas.catchUp().thenApply(caughtUp -> new RequestEncoder(this, caughtUp, growthMax));
    }

    TopicSchemas of(String topic, Side side) {
        Map<String, String> configs =
                node.metadata().topic(topic).map(TopicInfo::configs).orElse(Map.of());
        return new TopicSchemas(
                schemas, topic, side, configs, node.settings().security().authorizes());
    }

    Optional<String> obstacle(String topic) {
        return SchemaOrigin.obstacle(node.metadata(), topic);
    }

    /** Holds until the registry or a setting of a topic may have changed. */
    BooleanSupplier unchanged() {
        // Cached records must not keep old images in memory.
        var registry = new WeakReference<>(schemas.image());
        var metadata = new WeakReference<>(node.metadata());
        return () -> registry.refersTo(schemas.image()) && metadata.refersTo(node.metadata());
    }
}
