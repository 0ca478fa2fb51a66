/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.log.batch.Record;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * What one {@link RecordDecoder} has made of a batch. A batch may grow without bound, so it is decoded in parts, each
 * by the first reader who needs it. They are kept while the cache counts them; otherwise only the latest is. Thread-safe.
 */
public final class DecodedParts implements DecodedBatch.Encoding {
    private record Part(DecodedBatch batch, BooleanSupplier isCurrent) {}

    private final DecodedBatch stored;
    private final RecordDecoder decoder;
    private final String topic;
    /** By the index of their first record. */
    private final NavigableMap<Integer, CompletableFuture<Part>> parts = new TreeMap<>();

    private DecodedParts(DecodedBatch stored, RecordDecoder decoder, String topic) {
        this.stored = stored;
        this.decoder = decoder;
        this.topic = topic;
    }

    public static DecodedParts of(DecodedBatch stored, RecordDecoder decoder, String topic) {
        return stored.encoded(decoder, DecodedParts.class, batch -> new DecodedParts(batch, decoder, topic));
    }

    /** Each part is counted when it is made. */
    @Override
    public int sizeInBytes() {
        return 0;
    }

    /** The part that covers an offset of the batch. */
    public CompletableFuture<DecodedBatch> at(long offset, Executor executor) {
        int index = stored.indexOf(offset);
        if (index == stored.records().size()) {
            return CompletableFuture.completedFuture(new DecodedBatch(
                    offset, stored.nextOffset(), List.of(), stored.sizeInBytes(), stored.compactedBelow()));
        }
        CompletableFuture<Part> made = new CompletableFuture<>();
        synchronized (this) {
            var known = parts.floorEntry(index);
            if (known != null && serves(known.getKey(), known.getValue(), index)) {
                return known.getValue().thenApply(Part::batch);
            }
            if (!stored.isCached()) {
                parts.clear();
            }
            parts.put(index, made);
        }
        List<Record> rest = stored.records().subList(index, stored.records().size());
        decoder.decode(topic, rest, SubscriptionSettings.GATHERED_BYTES, executor)
                .thenApply(decoded -> made.complete(part(index, decoded)))
                .exceptionally(made::completeExceptionally);
        return made.thenApply(Part::batch);
    }

    private static boolean serves(int first, CompletableFuture<Part> part, int index) {
        if (!part.isDone()) {
            return first == index;
        }
        return !part.isCompletedExceptionally()
                && index < first + part.join().batch().records().size()
                && part.join().isCurrent().getAsBoolean();
    }

    private Part part(int first, RecordDecoder.Decoded decoded) {
        DecodedBatch batch = new DecodedBatch(
                boundary(first),
                boundary(first + decoded.records().size()),
                decoded.records(),
                decoded.bytes(),
                stored.compactedBelow());
        stored.adopt(batch);
        return new Part(batch, decoded.isCurrent());
    }

    /** Parts leave no offset out, even where compaction has removed records. */
    private long boundary(int index) {
        if (index == 0) {
            return stored.fromOffset();
        }
        return index == stored.records().size()
                ? stored.nextOffset()
                : stored.records().get(index - 1).offset() + 1;
    }
}
