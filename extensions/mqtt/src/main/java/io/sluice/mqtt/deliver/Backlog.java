/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.deliver;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.MessageLog;
import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.state.OffsetRanges;
import io.sluice.mqtt.state.Resumption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The matches that wait for one connection, in the order of each partition. The first few are held in memory. Of the
 * others only the offsets are noted, and they are read again when the client is ready for them.
 */
final class Backlog {
    private static final int HELD_BYTES_MAX = 256 << 10;

    private Queue<StoredMessage> held = LazyQueue.empty();
    private int heldBytes;

    /** These come after the held ones. Partitions take turns in this order, and none has empty ranges. */
    private Map<PartitionId, OffsetRanges> noted;

    /** Every match before these positions has been heard of. Connections share this map. */
    private Map<PartitionId, Long> known;

    /** The same, as far as the latest offers show it. */
    private Map<PartitionId, Long> offered = Map.of();

    Backlog(Resumption resumption) {
        known = resumption.state().positions();
        noted = resumption.backlog().isEmpty() ? Map.of() : new LinkedHashMap<>(resumption.backlog());
    }

    /** Notes what lies between the end of the coordinator's backlog and the positions at which the offers begin. */
    void bridge(Map<PartitionId, Long> positions, ToLongFunction<PartitionId> origin) {
        positions.forEach((partition, position) -> {
            long from = Math.max(heardUntil(partition), origin.applyAsLong(partition));
            if (from < position) {
                note(partition, from, position);
            }
        });
    }

    /** Every match before these positions has been offered. */
    void reached(Map<PartitionId, Long> positions) {
        Map<PartitionId, Long> higher = new HashMap<>(positions);
        known.forEach((partition, offset) -> higher.merge(partition, offset, Math::max));
        known = higher.equals(positions) ? positions : Map.copyOf(higher);
    }

    void offer(StoredMessage message) {
        PartitionId partition = message.partition();
        if (message.offset() < heardUntil(partition)) {
            return;
        }
        offered = offered.isEmpty() ? new HashMap<>(2) : offered;
        offered.put(partition, message.offset() + 1);
        if (noted.isEmpty() && heldBytes < HELD_BYTES_MAX) {
            hold(message);
        } else {
            note(partition, message.offset(), message.offset() + 1);
        }
    }

    private long heardUntil(PartitionId partition) {
        return Math.max(known.getOrDefault(partition, 0L), offered.getOrDefault(partition, 0L));
    }

    private void hold(StoredMessage message) {
        held = LazyQueue.with(held, message);
        heldBytes += message.message().weight();
    }

    private void note(PartitionId partition, long from, long to) {
        noted = noted.isEmpty() ? new LinkedHashMap<>(2) : noted;
        boolean haveRoom = OffsetRanges.haveRoom(noted.values());
        noted.computeIfAbsent(partition, none -> new OffsetRanges()).add(from, to, haveRoom);
    }

    int heldBytes() {
        return heldBytes;
    }

    /** The weight of the next message; 0 if it must be read first. */
    int nextBytes() {
        return held.isEmpty() ? 0 : held.peek().message().weight();
    }

    /** Null if the next one must be read first, or if nothing waits. */
    StoredMessage poll() {
        StoredMessage next = held.poll();
        if (next != null) {
            heldBytes -= next.message().weight();
        }
        return next;
    }

    /** Whether a message from before these positions is next. */
    boolean beginsBefore(Map<PartitionId, Long> positions) {
        if (!held.isEmpty()) {
            return held.peek().offset() < positions.getOrDefault(held.peek().partition(), 0L);
        }
        return noted.entrySet().stream()
                .anyMatch(each -> each.getValue().first() < positions.getOrDefault(each.getKey(), 0L));
    }

    /** The partition whose turn it is to be read, or null. */
    PartitionId nextToRead() {
        if (noted.isEmpty()) {
            return null;
        }
        PartitionId partition = noted.keySet().iterator().next();
        noted.put(partition, noted.remove(partition));
        return partition;
    }

    long firstNoted(PartitionId partition) {
        return noted.get(partition).first();
    }

    long notedBefore(PartitionId partition, long offset) {
        return noted.get(partition).countBefore(offset);
    }

    /** Takes a chunk that was read from {@link #firstNoted} while nothing was held. */
    void fill(PartitionId partition, MessageLog.Chunk chunk, Predicate<StoredMessage> matches) {
        OffsetRanges ranges = noted.get(partition);
        long next = chunk.next();
        for (StoredMessage message : chunk.messages()) {
            ranges.dropBefore(message.offset());
            if (ranges.isEmpty() || heldBytes >= HELD_BYTES_MAX) {
                next = message.offset();
                break;
            } else if (ranges.first() == message.offset() && matches.test(message)) {
                hold(message);
            }
        }
        ranges.dropBefore(next);
        if (ranges.isEmpty()) {
            noted.remove(partition);
        }
    }

    /** Keeps only the offsets, so that a client which has stopped reading holds no messages. */
    void release() {
        if (!held.isEmpty()) {
            Map<PartitionId, OffsetRanges> later = noted;
            noted = Map.of();
            for (StoredMessage each = poll(); each != null; each = poll()) {
                note(each.partition(), each.offset(), each.offset() + 1);
            }
            later.forEach((partition, ranges) ->
                    noted.computeIfAbsent(partition, none -> new OffsetRanges()).addAll(ranges));
        }
        held = LazyQueue.empty();
        noted = noted.isEmpty() ? Map.of() : noted;
    }

    /** For each partition, the offset before which no match waits. */
    Map<PartitionId, Long> positions() {
        if (offered.isEmpty() && noted.isEmpty() && held.isEmpty()) {
            return known;
        }
        Map<PartitionId, Long> positions = new HashMap<>(known);
        offered.forEach((partition, offset) -> positions.merge(partition, offset, Math::max));
        noted.forEach((partition, ranges) -> positions.put(partition, ranges.first()));
        held.forEach(each -> positions.merge(each.partition(), each.offset(), Math::min));
        return Map.copyOf(positions);
    }
}
