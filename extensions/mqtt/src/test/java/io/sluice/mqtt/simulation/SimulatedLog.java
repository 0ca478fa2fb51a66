/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.simulation;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.MessageLog;
import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The partitions of the routed topic. A write can time out, and may then still be stored. */
final class SimulatedLog {
    final List<PartitionId> ids = new ArrayList<>();

    /** Null stands for a record that is no message. */
    final List<List<StoredMessage>> partitions = new ArrayList<>();

    /** The latest retained message of each topic. */
    final Map<String, StoredMessage> retained = new HashMap<>();

    private final Simulation world;
    private final Scheduler time;
    private final Map<String, Long> sequences = new HashMap<>();

    SimulatedLog(Simulation world) {
        this.world = world;
        this.time = world.time;
        for (int left = 1 + time.below(3); left > 0; left--) {
            ids.add(new PartitionId(new UUID(0, 1), ids.size()));
            partitions.add(new ArrayList<>());
        }
    }

    int partitionOf(Message message) {
        return Math.floorMod(message.topic().hashCode(), ids.size());
    }

    /** @param producer null if repeats are not recognised */
    void write(Executor link, Message message, String producer, long sequence, Consumer<Reason> result) {
        if (time.fault(3)) {
            result.accept(Reason.of(Reason.SERVER_UNAVAILABLE));
            if (time.fault(50)) {
                time.after(time.below(Scheduler.SLOW_MS), () -> append(message, producer, sequence));
            }
        } else {
            link.execute(() -> result.accept(append(message, producer, sequence)));
        }
    }

    private Reason append(Message message, String producer, long sequence) {
        Publication publication = world.publicationOf(message);
        int partition = partitionOf(message);
        if (publication.invalid) {
            return Reason.of(Reason.PAYLOAD_FORMAT_INVALID);
        } else if (producer != null) {
            String key = producer + "/" + partition;
            if (sequence <= sequences.getOrDefault(key, -1L)) {
                return Reason.SUCCESS;
            }
            sequences.put(key, sequence);
        }
        List<StoredMessage> records = partitions.get(partition);
        if (time.below(4) == 0) {
            records.addAll(Collections.nCopies(40, null));
        }
        StoredMessage stored = new StoredMessage(ids.get(partition), records.size(), time.nowMs, message);
        records.add(stored);
        if (message.retain()) {
            retained.put(message.topic(), stored);
        }
        time.note("log", "stores " + partition + "@" + stored.offset(), publication);
        Violation.unless(++publication.copies <= publication.copiesMax, "stored too often or too late", publication);
        Violation.unless(time.nowMs >= publication.notBeforeMs, "published before its delay", publication);
        world.clients.forEach(client -> client.inbox.onStored(stored));
        world.nodes.forEach(node -> node.follow(partition, records.size()));
        return Reason.SUCCESS;
    }

    CompletionStage<MessageLog.Chunk> read(PartitionId partition, long offset) {
        CompletableFuture<MessageLog.Chunk> chunk = new CompletableFuture<>();
        List<StoredMessage> records = partitions.get(partition.partition());
        Violation.unless(offset < records.size(), "a read beyond the end", offset);
        time.after(time.latencyMs(), () -> {
            if (time.fault(5)) {
                chunk.completeExceptionally(new IllegalStateException("no replica"));
                return;
            }
            int next = (int) Math.min(records.size(), offset + 1 + time.below(time.below(3) == 0 ? 4 : 200));
            List<StoredMessage> found = new ArrayList<>(records.subList((int) offset, next));
            found.removeIf(each -> each == null);
            chunk.complete(new MessageLog.Chunk(found, next, false));
        });
        return chunk;
    }
}
