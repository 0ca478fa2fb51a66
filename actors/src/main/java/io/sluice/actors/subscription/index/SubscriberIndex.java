/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.index;

import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.Selections;
import io.sluice.actors.subscription.SubscriptionMeters;
import io.sluice.actors.subscription.index.RoutingTable.Route;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The subscribers of one partition that require values of one field. It is given each batch once, and queues the records for those who may want them.
 * It has no thread, clock or disk, and closes for good when its last member is gone.
 *
 * <p>Thread-safe. No field is read, and nobody is called, while the lock is held.
 */
final class SubscriberIndex {
    /** Up to so many members are also woken for mere progress. */
    static final int MAX_PROMPT_MEMBERS = 64;

    /** A batch that would put more records than this into queues is left to the members, who read it at their own pace. */
    private static final int MAX_ROUTED_RECORDS = 1_000_000;

    private final RecordField field;
    private final boolean decoded;
    private final SubscriptionMeters meters;
    private final Runnable onClosed;

    private final Object lock = new Object();
    private final RoutingTable<Member> table;
    private final Set<Member> members = new LinkedHashSet<>();
    /** The members that are promised the next progress. */
    private final Set<Member> prompt = new LinkedHashSet<>();
    /** The members whose progress must not wait for the next report. */
    private final Set<Member> catchingUp = new LinkedHashSet<>();
    /** The calls to make when the lock is released. */
    private List<Runnable> calls = new ArrayList<>();

    private volatile long position;
    private volatile boolean closed;

    SubscriberIndex(
            RecordField field,
            long position,
            boolean decoded,
            MemoryBudget entries,
            SubscriptionMeters meters,
            Runnable onClosed) {
        this.field = field;
        this.position = position;
        this.decoded = decoded;
        this.table = new RoutingTable<>(entries);
        this.meters = meters;
        this.onClosed = onClosed;
    }

    /** The next offset to route. */
    long position() {
        return position;
    }

    boolean isClosed() {
        return closed;
    }

    int size() {
        synchronized (lock) {
            return members.size();
        }
    }

    /** Serves a subscriber from its offset on, or from the index's position if that is later. Null if the index is closed or full. */
    Member attach(long offset, Set<Object> values, Optional<Collection<ByteBuffer>> followedKeys, MemoryBudget budget) {
        Member member = new Member(budget);
        change(() -> {
            member.route = closed ? null : table.add(member, values, followedKeys);
            if (member.route != null) {
                member.from = Math.max(offset, position);
                members.add(member);
                meters.indexed.incrementAndGet();
            }
        });
        return member.route == null ? null : member;
    }

    /** Takes the batch that covers the position. One call at a time. */
    void route(DecodedBatch batch) {
        if (batch.nextOffset() <= position) {
            return;
        } else if (batch.compactedBelow() > position) {
            // Nobody knows whose records are missing, so each member has to learn of it from the log.
            close();
            return;
        }
        List<Record> records =
                batch.records().subList(batch.indexOf(position), batch.records().size());
        Object[] values = new Object[records.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = field.valueOf(records.get(i));
        }
        meters.indexRecords.add(values.length);
        change(() -> route(batch, records, values));
    }

    private void route(DecodedBatch batch, List<Record> records, Object[] values) {
        Map<Route<Member>, List<Record>> routed = new LinkedHashMap<>();
        int count = 0;
        for (int i = 0; i < values.length; i++) {
            if (RecordField.UNKNOWN.equals(values[i]) || count > MAX_ROUTED_RECORDS) {
                detachAll();
                return;
            }
            for (Route<Member> route : table.route(records.get(i).key(), values[i])) {
                routed.computeIfAbsent(route, first -> new ArrayList<>(2)).add(records.get(i));
                count++;
            }
        }
        Selections selections = new Selections(batch, decoded);
        routed.forEach((route, selected) -> {
            DecodedBatch selection = selections.of(selected);
            List.copyOf(route.subscribers).forEach(member -> member.offer(selection));
        });
        position = batch.nextOffset();
        wakeIfBehind(catchingUp);
    }

    /** Wakes the members that are told of mere progress. */
    void reportProgress() {
        change(() -> wakeIfBehind(members.size() <= MAX_PROMPT_MEMBERS ? members : prompt));
    }

    private void wakeIfBehind(Set<Member> some) {
        for (Member member : List.copyOf(some)) {
            if (member.from < position) {
                member.wake();
            }
        }
    }

    /** Sends all members back to the log. */
    void close() {
        change(this::detachAll);
    }

    private void detachAll() {
        List.copyOf(members).forEach(Member::detach);
    }

    private void change(Runnable change) {
        List<Runnable> due;
        synchronized (lock) {
            change.run();
            if (members.isEmpty() && !closed) {
                closed = true;
                calls.add(0, onClosed);
            }
            due = calls;
            calls = new ArrayList<>();
        }
        due.forEach(Runnable::run);
    }

    /**
     * One subscriber. Its queue has every record that it may want from {@code from} up to {@link #end}. That also holds after it is detached, so it never
     * reads again what the index has looked at.
     */
    final class Member {
        private static final long ATTACHED = -1;

        private final MemoryBudget budget;
        private final Deque<DecodedBatch> queue = new ArrayDeque<>(1);
        private Route<Member> route;
        private volatile long from;
        private long detachedAt = ATTACHED;
        private Runnable waiter;

        private Member(MemoryBudget budget) {
            this.budget = budget;
        }

        /** The offsets before this one have to come from the log. */
        long from() {
            return from;
        }

        /** The records stay queued until a later offset is named. Null if the member is detached and has had everything. */
        PartitionRead.Batches read(long offset, int maxBytes) {
            synchronized (lock) {
                acknowledge(offset);
                boolean attached = detachedAt == ATTACHED;
                if (offset >= end()) {
                    return attached ? PartitionRead.Batches.NOTHING_NEW : null;
                } else if (queue.isEmpty()) {
                    return new PartitionRead.Batches(List.of(new DecodedBatch(offset, end(), List.of(), 0)), attached);
                }
                List<DecodedBatch> batches = new ArrayList<>(1);
                long bytes = 0;
                for (DecodedBatch batch : queue) {
                    bytes += batch.sizeInBytes();
                    if (!batches.isEmpty() && bytes > maxBytes) {
                        break;
                    }
                    batches.add(batch);
                }
                return new PartitionRead.Batches(batches, attached && batches.size() == queue.size());
            }
        }

        /**
         * Calls once, when there is something to read.
         *
         * @param urgent progress is wanted at once, however many members there are
         * @return whether it will also call for mere progress
         */
        boolean await(Runnable wake, long offset, boolean urgent) {
            synchronized (lock) {
                acknowledge(offset);
                boolean progress = urgent || members.size() <= MAX_PROMPT_MEMBERS;
                if (queue.isEmpty() && detachedAt == ATTACHED && !(progress && offset < position)) {
                    waiter = wake;
                    if (progress) {
                        (urgent ? catchingUp : prompt).add(this);
                    }
                    return progress;
                }
            }
            wake.run();
            return true;
        }

        /** The offset, moved past those that are known to have no record for the member. */
        long advance(long offset) {
            synchronized (lock) {
                return offset >= from && queue.isEmpty() ? Math.max(offset, end()) : offset;
            }
        }

        void leave() {
            change(() -> {
                acknowledge(Long.MAX_VALUE);
                detach();
            });
        }

        private long end() {
            return detachedAt == ATTACHED ? position : detachedAt;
        }

        private void acknowledge(long offset) {
            waiter = null;
            from = offset;
            while (!queue.isEmpty() && queue.getFirst().nextOffset() <= offset) {
                budget.release(queue.removeFirst().sizeInBytes());
            }
        }

        private void offer(DecodedBatch batch) {
            boolean needed = batch.nextOffset() > from;
            if (route.hasOverflowed() || (needed && !budget.reserve(batch.sizeInBytes()))) {
                meters.indexOverflows.increment();
                detach();
            } else if (needed) {
                queue.addLast(batch);
                wake();
            }
        }

        private void detach() {
            if (members.remove(this)) {
                detachedAt = position;
                table.remove(this, route);
                meters.indexed.decrementAndGet();
                wake();
            }
        }

        private void wake() {
            prompt.remove(this);
            catchingUp.remove(this);
            if (waiter != null) {
                calls.add(waiter);
                waiter = null;
            }
        }
    }
}
