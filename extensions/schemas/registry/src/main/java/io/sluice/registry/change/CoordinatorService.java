/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import io.sluice.cluster.relay.RelayedService;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.registry.store.SchemasTopic;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.RegistryException;
import io.sluice.schemas.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordinator as other nodes reach it. A schema can be larger than a message between nodes, so a change is sent in
 * chunks, each after the response to the previous one. A change of no bytes asks for the end of the log.
 *
 * <pre>
 *   request    uuid change, i32 size of the change, i32 position, bytes
 *   response   string error (null for none), string message, i64 nextOffset, list of i32
 * </pre>
 */
final class CoordinatorService implements RelayedService<CoordinatorService.Chunk, Outcome> {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorService.class);

    /** Beyond this, the oldest incomplete change is dropped. If its sender is alive, it starts again. */
    private static final int INCOMPLETE_MAX = 16;

    record Chunk(UUID change, int size, int position, byte[] bytes) {}

    private final Coordinator coordinator;
    private final Map<UUID, ByteArrayOutputStream> incomplete = new LinkedHashMap<>();

    CoordinatorService(Coordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void submit(Chunk chunk, Consumer<Outcome> reply) {
        var unused = (chunk.size() == 0 ? coordinator.end() : add(chunk))
                .exceptionally(CoordinatorService::refusal)
                .thenAccept(reply);
    }

    private synchronized CompletableFuture<Outcome> add(Chunk chunk) {
        ByteArrayOutputStream received =
                Objects.requireNonNullElseGet(incomplete.remove(chunk.change()), ByteArrayOutputStream::new);
        if (received.size() != chunk.position()) {
            return CompletableFuture.failedFuture(Changes.noLeader());
        }
        received.writeBytes(chunk.bytes());
        if (received.size() == chunk.size()) {
            return coordinator.submit(() -> read(received.toByteArray()));
        } else if (incomplete.size() == INCOMPLETE_MAX) {
            incomplete.remove(incomplete.keySet().iterator().next());
        }
        incomplete.put(chunk.change(), received);
        return CompletableFuture.completedFuture(Outcome.done(0, List.of()));
    }

    static byte[] write(Change change) {
        try {
            return Json.MAPPER.writeValueAsBytes(change);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Change read(byte[] bytes) {
        try {
            return Json.MAPPER.readValue(bytes, Change.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Outcome refusal(Throwable failure) {
        if (RegistryException.unwrap(failure) instanceof RegistryException refusal) {
            return Outcome.refused(refusal);
        }
        LOG.error("A change of the schema registry failed", failure);
        return Outcome.refused(
                RegistryError.WRITE_FAILED.because("The change failed; see the log of the leader of _schemas."));
    }

    @Override
    public Outcome failed(Chunk chunk, ErrorCode error) {
        return Outcome.refused(
                error == ErrorCode.COORDINATOR_NOT_AVAILABLE || chunk.size() == 0
                        ? Changes.noLeader()
                        : RegistryError.TIMED_OUT.because(
                                "The leader of _schemas did not answer (%s). Repeat the request.", error));
    }

    @Override
    public String subject(Chunk chunk) {
        return SchemasTopic.NAME;
    }

    @Override
    public byte[] encode(Chunk chunk) {
        return new ByteWriter()
                .uuid(chunk.change())
                .i32(chunk.size())
                .i32(chunk.position())
                .bytes(chunk.bytes())
                .toBytes();
    }

    @Override
    public Chunk decode(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> new Chunk(in.uuid(), in.i32(), in.i32(), in.bytes()));
    }

    @Override
    public byte[] encodeResponse(Chunk chunk, Outcome outcome) {
        return new ByteWriter()
                .string(outcome.error() == null ? null : outcome.error().name())
                .string(outcome.message())
                .i64(outcome.nextOffset())
                .i32List(outcome.result())
                .toBytes();
    }

    @Override
    public Outcome decodeResponse(Chunk chunk, byte[] bytes) {
        return ByteReader.readAll(bytes, in -> {
            String error = in.string();
            return new Outcome(
                    error == null ? null : RegistryError.valueOf(error), in.string(), in.i64(), in.i32List());
        });
    }
}
