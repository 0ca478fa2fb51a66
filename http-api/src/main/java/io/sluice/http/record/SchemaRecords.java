/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.Peer;
import io.sluice.node.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The encoding {@code schema} as routes and sockets use it. Requests with other encodings never reach the registry. Thread-safe. */
public final class SchemaRecords {
    private final Supplier<Optional<SchemaCodec>> codec;
    private final MemoryBudget memory;

    public SchemaRecords(Supplier<Optional<SchemaCodec>> codec, MemoryBudget memory) {
        this.codec = codec;
        this.memory = memory;
    }

    public static SchemaRecords of(Node node, MemoryBudget memory) {
        return new SchemaRecords(() -> node.findService(SchemaCodec.class), memory);
    }

    public RecordDecoder decoder(Encoding key, Encoding value) {
        boolean keys = key == Encoding.SCHEMA;
        boolean values = value == Encoding.SCHEMA;
        return keys || values
                ? codec.get().map(found -> found.decoder(keys, values)).orElse(RecordDecoder.NONE)
                : RecordDecoder.NONE;
    }

    /** @param copies how often the bytes of one encoder may be in memory at a time */
    public Encoders encoders(int copies, Peer peer) {
        return new Encoders(copies, peer);
    }

    /** The encoders of one request. Defaults can make records larger than their JSON, and it holds the memory for that. */
    public final class Encoders implements AutoCloseable {
        private final int copies;
        private final Peer peer;
        private final List<MemoryBudget.Hold> holds = new ArrayList<>();
        private long held;
        private boolean closed;

        private Encoders(int copies, Peer peer) {
            this.copies = copies;
            this.peer = peer;
        }

        /** For a body, a piece of a stream, or a frame. */
        public CompletionStage<SchemaEncoder> next(boolean needed) {
            Optional<SchemaCodec> found = needed ? codec.get() : Optional.empty();
            return found.isPresent()
                    ? found.get().encoder().thenApply(this::counting)
                    : CompletableFuture.completedFuture(SchemaEncoder.NONE);
        }

        private SchemaEncoder counting(SchemaEncoder encoder) {
            AtomicLong growth = new AtomicLong();
            return (topic, side, id, json) -> {
                byte[] encoded = encoder.encode(topic, side, id, json);
                hold(copies * growth.addAndGet((long) encoded.length - json.length));
                return encoded;
            };
        }

        private synchronized void hold(long bytes) {
            if (bytes > held && !closed) {
                // A quarter more, so that there are few holds.
                long more = bytes + bytes / 4 - held;
                holds.add(memory.hold(more, peer));
                held += more;
            }
        }

        @Override
        public synchronized void close() {
            closed = true;
            holds.forEach(MemoryBudget.Hold::close);
        }
    }
}
