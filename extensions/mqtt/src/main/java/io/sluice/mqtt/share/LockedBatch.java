/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.message.Message;
import io.sluice.queues.worker.Ack;
import io.sluice.queues.worker.Deliveries;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The records that a member has locked with one request. They lose their locks together, and a partition refuses a whole
 * acknowledgement for one lost lock, so each batch is acknowledged and renewed by itself. Not thread-safe.
 */
final class LockedBatch {
    private record Unsent(StoredMessage message, int deliveryCount) {}

    final ShareKey key;
    final int records;
    final int matches;
    private final PartitionName partition;
    private final int renewalMs;
    private final Queue<Unsent> unsent = new ArrayDeque<>();
    private final Set<Long> leased = new HashSet<>();
    private final NavigableMap<Long, Acknowledgement.Type> results = new TreeMap<>();
    private long renewAtMs;

    /** @param match null for a record that is no message for the group, which counts as accepted */
    LockedBatch(ShareKey key, Deliveries deliveries, Function<Record, Message> match, long nowMs) {
        this.partition = deliveries.partition();
        this.key = key;
        this.records = deliveries.records().size();
        this.renewalMs = deliveries.lockMs() / 3;
        this.renewAtMs = nowMs + renewalMs;
        var id = new PartitionId(key.topicId(), partition.partition());
        for (int i = 0; i < records; i++) {
            Record record = deliveries.records().get(i);
            Message message = match.apply(record);
            if (message == null) {
                results.put(record.offset(), Acknowledgement.Type.ACCEPT);
            } else {
                var stored = new StoredMessage(id, record.offset(), record.timestampMs(), message);
                unsent.add(new Unsent(stored, deliveries.counts().get(i)));
            }
        }
        this.matches = unsent.size();
    }

    boolean hasUnsent() {
        return !unsent.isEmpty();
    }

    StoredMessage lease() {
        StoredMessage message = unsent.remove().message();
        leased.add(message.offset());
        return message;
    }

    /** False if the message already has a result. */
    boolean settle(long offset, Acknowledgement.Type result) {
        return leased.remove(offset) && results.put(offset, result) == null;
    }

    /** Gives up all but the first unsent messages, and returns their ranges. */
    List<AcquiredRange> trim(int keep) {
        List<Unsent> all = List.copyOf(unsent);
        int kept = Math.min(keep, all.size());
        unsent.clear();
        unsent.addAll(all.subList(0, kept));
        return all.subList(kept, all.size()).stream()
                .map(each -> new AcquiredRange(
                        each.message().offset(), each.message().offset(), each.deliveryCount()))
                .toList();
    }

    /** Adds a renewal to the results of all that is still held, if a third of the locks' time has passed. */
    void renewIfDue(long nowMs) {
        if (nowMs >= renewAtMs) {
            renewAtMs = nowMs + renewalMs;
            leased.forEach(offset -> results.put(offset, Acknowledgement.Type.RENEW));
            unsent.forEach(each -> results.put(each.message().offset(), Acknowledgement.Type.RENEW));
        }
    }

    /** The results since the last call, or null. */
    Ack takeResults() {
        List<Acknowledgement> ranges = new ArrayList<>();
        for (Map.Entry<Long, Acknowledgement.Type> result : results.entrySet()) {
            long first = result.getKey();
            Acknowledgement previous = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
            if (previous != null && previous.last() + 1 == first && previous.type() == result.getValue()) {
                first = ranges.remove(ranges.size() - 1).first();
            }
            ranges.add(new Acknowledgement(first, result.getKey(), result.getValue()));
        }
        results.clear();
        return ranges.isEmpty() ? null : new Ack(partition, ranges);
    }

    boolean isFinished() {
        return unsent.isEmpty() && leased.isEmpty() && results.isEmpty();
    }
}
