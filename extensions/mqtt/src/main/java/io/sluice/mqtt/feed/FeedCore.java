/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Feed.Subscriber;
import io.sluice.mqtt.message.FilterTree;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.route.Routes;
import io.sluice.security.identity.UserText;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Passes the records of the routed partitions to the table of retained messages and to the subscribers whose filters match.
 * It has no clock, thread or disk, and is not thread-safe.
 *
 * <p>The position passes a message only when the table has it and its offers are queued at the executors.
 */
final class FeedCore {
    /** What the core needs done. No method may call the core before it returns. */
    interface Ports {
        /** Leads to calls of {@link #accept}, which cover every offset from this one on. */
        void read(PartitionId partition, String topic, long offset);

        void stopReading(PartitionId partition);

        /** Leads to a call of {@link #answered}. */
        void askEnd(PartitionId partition, String topic);

        /** No route leads to the partition any more, and nothing from this position on has been passed on. */
        void unrouted(PartitionId partition, String topic, long position);

        /** Whether other nodes may have newer routes than these. If so, it leads to a call of {@link #pump}. */
        boolean mayBeStale(Routing routing);

        /** Leads to a call of {@link #pump}. Called on any thread. */
        void wake();
    }

    /** See {@link Feed#change}. */
    record Change(
            Subscriber subscriber,
            List<TopicFilter> added,
            List<TopicFilter> removed,
            Consumer<Map<PartitionId, Long>> changed) {}

    private static final class Queued {
        final Change change;
        boolean ready;

        Queued(Change change) {
            this.change = change;
        }
    }

    private static final class Member {
        final Subscriber subscriber;
        final Set<TopicFilter> filters = new HashSet<>(2);
        final Queue<Queued> changes = new ArrayDeque<>(1);
        long lastMessage;

        Member(Subscriber subscriber) {
            this.subscriber = subscriber;
        }
    }

    private static final class Unread {
        final PartitionId partition;
        final List<Record> records;
        final long nextOffset;
        final Runnable done;
        int index;

        Unread(PartitionId partition, List<Record> records, long nextOffset, Runnable done) {
            this.partition = partition;
            this.records = records;
            this.nextOffset = nextOffset;
            this.done = done;
        }
    }

    private final Ports ports;
    private final RetainedTable table;
    private final FeedPositions positions;
    private final FeedMeters meters;
    private final Deliveries deliveries;
    private final CatchUp catchUp;
    private final FilterTree<Member> tree = new FilterTree<>();
    private final Map<Subscriber, Member> members = new HashMap<>();
    private final Queue<Unread> unread = new ArrayDeque<>();
    private final Set<PartitionId> reading = new HashSet<>();
    private Routing routing;
    /** Null until the table is loaded. */
    private Map<PartitionId, Long> origins;
    /** The positions before a partition last left. One that is routed again at once must not repeat its offsets. */
    private final Map<PartitionId, Long> former = new HashMap<>();

    private long messages;

    FeedCore(Ports ports, Routing routing, RetainedTable table, FeedPositions positions, FeedMeters meters) {
        this.ports = ports;
        this.routing = routing;
        this.table = table;
        this.positions = positions;
        this.meters = meters;
        this.deliveries = new Deliveries(meters.waitingBytes, ports::wake);
        this.catchUp = new CatchUp(
                partition -> ports.askEnd(partition, this.routing.topicOf(partition)),
                partition -> this.routing.topicOf(partition) == null ? Long.MAX_VALUE : positions.of(partition),
                meters.catchUpTimeouts);
    }

    // partitions

    void route(Routing next) {
        if (!next.equals(routing)) {
            Routing before = routing;
            routing = next;
            if (origins != null) {
                before.topics().forEach((partition, topic) -> {
                    if (next.topicOf(partition) == null) {
                        long position = Math.max(positions.of(partition), former.getOrDefault(partition, 0L));
                        ports.unrouted(partition, topic, position);
                    }
                });
                purge();
                adjustReaders();
            }
        }
    }

    /** The first checkpoint is the one that was loaded with the table. Partitions of later ones are read from their origins. */
    void follow(Checkpoint checkpoint) {
        Map<PartitionId, Long> before = origins;
        Map<PartitionId, Long> after = new HashMap<>();
        checkpoint.partitions().forEach((partition, progress) -> after.put(partition, progress.origin()));
        if (after.equals(before)) {
            return;
        }
        origins = after;
        if (before == null) {
            purge();
        } else if (!after.entrySet().containsAll(before.entrySet())) {
            former.keySet().removeIf(partition -> routing.topicOf(partition) == null);
            former.putAll(positions.snapshot());
            purge();
        }
        Map<PartitionId, Long> starts = new HashMap<>();
        checkpoint.partitions().forEach((partition, progress) -> {
            if (before == null) {
                starts.put(partition, progress.position());
            } else if (after.get(partition).equals(before.get(partition))) {
                starts.put(partition, positions.of(partition));
            } else {
                stopReading(partition);
                starts.put(partition, Math.max(progress.origin(), former.getOrDefault(partition, 0L)));
            }
        });
        positions.replace(after, starts);
        adjustReaders();
        starts.keySet().forEach(catchUp::moved);
    }

    private void purge() {
        table.keepOnly(stored -> {
            boolean valid = stored.offset() >= origins.getOrDefault(stored.partition(), Long.MAX_VALUE)
                    && routing.routesBack(stored);
            if (!valid) {
                meters.retainedUnrouted.add(() -> describe(stored));
            }
            return valid;
        });
    }

    private static String describe(StoredMessage stored) {
        return "topic=" + UserText.quoted(stored.message().topic());
    }

    private void adjustReaders() {
        for (PartitionId partition : List.copyOf(reading)) {
            if (!origins.containsKey(partition) || routing.topicOf(partition) == null) {
                stopReading(partition);
            }
        }
        for (PartitionId partition : origins.keySet()) {
            String topic = routing.topicOf(partition);
            if (topic != null && reading.add(partition)) {
                ports.read(partition, topic, positions.of(partition));
            }
        }
    }

    private void stopReading(PartitionId partition) {
        if (reading.remove(partition)) {
            ports.stopReading(partition);
            unread.removeIf(batch -> batch.partition.equals(partition));
        }
    }

    // records

    /** @param done called when the event has been passed on, unless its reader is stopped first */
    void accept(PartitionId partition, SubscriptionEvent event, Runnable done) {
        if (event instanceof SubscriptionEvent.Gap gap) {
            meters.gaps.add(() -> "partition=" + gap.topic() + "-" + gap.partition() + " from=" + gap.fromOffset()
                    + " to=" + gap.toOffset());
        }
        List<Record> records = event instanceof SubscriptionEvent.Records found ? found.records() : List.of();
        unread.add(new Unread(partition, records, event.nextOffset(), done));
        pump();
    }

    void pump() {
        boolean waits = false;
        while (!waits && !unread.isEmpty() && !deliveries.isFull()) {
            Unread batch = unread.peek();
            while (!waits && batch.index < batch.records.size() && !deliveries.isRoundFull()) {
                waits = !pass(batch.partition, batch.records.get(batch.index++));
            }
            if (waits) {
                batch.index--;
            }
            deliveries.flush();
            if (batch.index < batch.records.size()) {
                positions.move(batch.partition, batch.records.get(batch.index).offset());
            } else {
                positions.move(batch.partition, batch.nextOffset);
                unread.remove().done.run();
            }
            catchUp.moved(batch.partition);
        }
    }

    /** Returns false if the record must wait, because its writer may have had newer routes. */
    private boolean pass(PartitionId partition, Record record) {
        if (tree.isEmpty() && !Routes.mayBeRetained(record)) {
            return true;
        }
        StoredMessage stored = routing.message(partition, record);
        if (stored == null) {
            if (Routes.isFromClient(record) && ports.mayBeStale(routing)) {
                return false;
            }
            meters.unroutable.add(() -> routing.describe(partition, record.offset()));
            return true;
        }
        if (stored.message().retain()) {
            retain(stored);
        }
        long number = ++messages;
        tree.match(stored.message().topic(), member -> {
            if (member.lastMessage != number) {
                member.lastMessage = number;
                deliveries.add(member.subscriber, stored);
            }
        });
        return true;
    }

    private void retain(StoredMessage stored) {
        if (!routing.former().isEmpty() && !routing.routesBack(stored)) {
            meters.retainedUnrouted.add(() -> describe(stored));
        } else if (!table.apply(stored)) {
            meters.retainedDropped.add(() -> describe(stored));
        }
    }

    // subscribers

    void change(Change change, long nowMs) {
        Member member = members.computeIfAbsent(change.subscriber(), Member::new);
        Queued queued = new Queued(change);
        member.changes.add(queued);
        meters.waitingChanges.increment();
        catchUp.await(partitionsOf(change), nowMs, () -> {
            queued.ready = true;
            while (!member.changes.isEmpty() && member.changes.peek().ready) {
                apply(member, member.changes.remove().change);
            }
        });
    }

    private Set<PartitionId> partitionsOf(Change change) {
        Set<String> topics = new HashSet<>();
        change.added().forEach(filter -> topics.addAll(routing.routes().topicsOf(filter)));
        change.removed().forEach(filter -> topics.addAll(routing.routes().topicsOf(filter)));
        Set<PartitionId> partitions = new HashSet<>();
        topics.forEach(topic -> partitions.addAll(routing.partitionsOf(topic)));
        return partitions;
    }

    private void apply(Member member, Change change) {
        meters.waitingChanges.decrement();
        for (TopicFilter filter : change.removed()) {
            if (member.filters.remove(filter)) {
                tree.remove(filter, member);
            }
        }
        for (TopicFilter filter : change.added()) {
            if (member.filters.add(filter)) {
                tree.add(filter, member);
            }
        }
        if (member.filters.isEmpty() && member.changes.isEmpty()) {
            members.remove(member.subscriber);
        }
        Map<PartitionId, Long> from = positions.snapshot();
        Deliveries.execute(member.subscriber.executor(), () -> change.changed().accept(from));
    }

    void leave(Subscriber subscriber) {
        Member member = members.remove(subscriber);
        if (member != null) {
            member.filters.forEach(filter -> tree.remove(filter, member));
            meters.waitingChanges.add(-member.changes.size());
            member.changes.clear();
        }
    }

    /** @param end null if nobody could tell */
    void answered(PartitionId partition, Long end) {
        catchUp.answered(partition, routing.topicOf(partition) == null ? Long.valueOf(0) : end);
    }

    /**
     * @param nowMs of a steady clock
     * @param wallMs comparable with the timestamps of records
     */
    void tick(long nowMs, long wallMs) {
        catchUp.tick(nowMs);
        table.expire(wallMs);
    }
}
