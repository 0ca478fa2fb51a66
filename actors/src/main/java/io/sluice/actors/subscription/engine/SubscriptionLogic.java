/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.TimerGraphStageLogic;
import io.sluice.actors.subscription.PartitionDirectory;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.ReadPermits;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.actors.subscription.ReaderSource;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscribedPartition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionException.Code;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.SubscriptionSettings;
import io.sluice.actors.subscription.core.CoreSettings;
import io.sluice.actors.subscription.core.Handover;
import io.sluice.actors.subscription.core.ReadOrder;
import io.sluice.actors.subscription.core.SubscriptionCore;
import io.sluice.actors.subscription.index.IndexedSubscriber;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Runs one {@link SubscriptionCore}: begins the reads that it orders, waits where it is at the end, pushes what it delivers. All on the stream's thread; readers
 * and waiters call from other threads and are handed over.
 *
 * <p>A partition whose reader closes, since leadership has moved, is looked for again and goes on at the same offset.
 */
final class SubscriptionLogic extends TimerGraphStageLogic {
    private enum Timer {
        REVIEW,
        PROGRESS,
        MEMORY
    }

    private final SubscriptionEngine engine;
    private final SubscriptionRequest request;
    private final Outlet<SubscriptionEvent> out;
    private final AsyncCallback<Runnable> onStream;
    private final RunningSubscription control;
    private final List<PartitionSlot> slots = new ArrayList<>();
    private SubscriptionCore core;
    private IndexedSubscriber subscriber;
    private MemoryWatch memory;
    private long admitted;
    private DeliveredPositions positions;
    private final Map<PartitionName, Long> starts = new HashMap<>();
    private final List<String> wholeTopics;
    private final Runnable grown;
    private boolean paused;
    private boolean entered;
    private boolean ended;
    private Throwable failure;

    SubscriptionLogic(
            SubscriptionEngine engine,
            SubscriptionRequest request,
            Outlet<SubscriptionEvent> out,
            SourceShape<SubscriptionEvent> shape) {
        super(shape);
        this.engine = engine;
        this.request = request;
        this.out = out;
        this.wholeTopics = SubscribedPartition.wholeTopics(request);
        this.onStream = createAsyncCallback(this::run);
        this.grown = () -> onStream.invoke(this::grow);
        this.control = new RunningSubscription(onStream::invoke, this);
        setHandler(out, new AbstractOutHandler() {
            @Override
            public void onPull() {
                pulled();
            }
        });
    }

    SubscriptionControl control() {
        return control;
    }

    // ---- life

    @Override
    public void preStart() {
        try {
            engine.enter();
            entered = true;
            begin(SubscribedPartition.of(request, engine.directory()));
        } catch (SubscriptionException refused) {
            fail(refused);
        }
    }

    private void begin(List<SubscribedPartition> partitions) {
        admit(ReaderMemory.READER_BYTES + (long) partitions.size() * ReaderMemory.PARTITION_BYTES);
        int most = engine.settings().bufferBytes();
        int buffer = request.bufferBytes() == SubscriptionRequest.DEFAULT_BUFFER
                ? most
                : Math.min(request.bufferBytes(), most);
        positions = new DeliveredPositions(partitions);
        core = new SubscriptionCore(
                partitions.stream().map(SubscribedPartition::name).toList(),
                new CoreSettings(
                        request.policy(),
                        buffer,
                        Math.max(1, Math.min(SubscriptionSettings.READ_BYTES, buffer / SubscriptionSettings.MAX_READS)),
                        SubscriptionSettings.MAX_READS),
                request.filter(),
                positions::moved,
                engine.meters());
        subscriber = engine.scanners().subscriber(request.filter(), buffer);
        memory = new MemoryWatch(engine, core, subscriber, request.policy());
        control.deliver(positions, subscriber);
        for (SubscribedPartition partition : partitions) {
            slots.add(slot(slots.size(), partition, false));
        }
        slots.forEach(this::placeWhereKnown);
        for (PartitionSlot slot : slots) {
            if (!ended) {
                lookUp(slot);
            }
        }
        wholeTopics.forEach(topic -> engine.growth().watch(topic, partitionsOf(topic), grown));
    }

    private void admit(long bytes) {
        if (engine.isCounted()) {
            engine.memory().admit(bytes);
            admitted += bytes;
        }
    }

    private int partitionsOf(String topic) {
        return (int) slots.stream()
                .filter(slot -> slot.partition.name().topic().equals(topic))
                .count();
    }

    /** Takes up what a whole topic has got since. */
    private void grow() {
        for (String topic : wholeTopics) {
            PartitionDirectory.Topic now = engine.directory().topic(topic);
            int known = partitionsOf(topic);
            boolean same = now != null
                    && slots.stream().anyMatch(slot -> slot.partition.topicId().equals(now.id()));
            for (int partition = known; same && partition < now.partitions(); partition++) {
                add(new SubscribedPartition(now.id(), new PartitionName(topic, partition)));
            }
        }
    }

    private void add(SubscribedPartition partition) {
        admit(ReaderMemory.PARTITION_BYTES);
        int index = core.add(partition.name());
        positions.add(partition);
        PartitionSlot slot = slot(index, partition, true);
        slots.add(slot);
        if (paused) {
            core.pause(index);
        }
        placeWhereKnown(slot);
        lookUp(slot);
    }

    private PartitionSlot slot(int index, SubscribedPartition partition, boolean added) {
        Runnable woken = () -> woken(slots.get(index));
        return new PartitionSlot(index, partition, available -> onStream.invoke(woken), added);
    }

    @Override
    public void postStop() {
        wholeTopics.forEach(topic -> engine.growth().forget(topic, grown));
        slots.forEach(PartitionSlot::close);
        if (core != null) {
            core.close();
            memory.close();
        }
        engine.memory().leave(admitted);
        if (entered) {
            engine.left();
        }
        control.ended(failure != null ? failure : new CancellationException("the subscription was stopped"));
    }

    private void fail(Throwable cause) {
        if (!ended) {
            ended = true;
            failure = cause;
            engine.meters().failed.increment();
            failStage(cause);
        }
    }

    /** What came from another thread. */
    private void run(Runnable task) {
        if (!ended) {
            guarded(task);
        }
    }

    private void guarded(Runnable task) {
        try {
            task.run();
            pump();
        } catch (SubscriptionException refused) {
            fail(refused);
        }
    }

    // ---- what its control asks for

    void seek(Positions to) {
        for (PartitionSlot slot : slots) {
            PartitionName name = slot.partition.name();
            to.offset(name.topic(), name.partition()).ifPresent(offset -> {
                boolean first = !core.isPlaced(slot.index);
                core.seek(slot.index, offset);
                if (first) {
                    placed(slot);
                }
            });
        }
    }

    void findEnds(CompletableFuture<Positions> result) {
        grow();
        List<SubscribedPartition> partitions =
                slots.stream().map(slot -> slot.partition).toList();
        later(engine.ends().of(partitions, request.isolation(), () -> !result.isDone()), (ends, unknown) -> {
            if (unknown != null) {
                result.completeExceptionally(unknown);
                return;
            }
            for (PartitionSlot slot : slots) {
                slot.partition.placeIn(ends).ifPresent(end -> endsAt(slot, end));
            }
            readProgress();
            result.complete(ends);
        });
    }

    private void endsAt(PartitionSlot slot, long end) {
        slot.urgentUpTo = Math.max(slot.urgentUpTo, end);
        if (starts.getOrDefault(slot.partition.name(), 0L) > end) {
            slot.owesPosition = true;
            core.dataAvailable(slot.index);
        }
    }

    void pauseAll() {
        paused = true;
        pause(partition -> true);
    }

    void resumeAll() {
        paused = false;
        resume(partition -> true);
    }

    void pause(Predicate<PartitionName> which) {
        slots.stream().filter(slot -> which.test(slot.partition.name())).forEach(slot -> core.pause(slot.index));
    }

    void resume(Predicate<PartitionName> which) {
        slots.stream().filter(slot -> which.test(slot.partition.name())).forEach(slot -> core.resume(slot.index));
    }

    void stop() {
        ended = true;
        completeStage();
    }

    // ---- looking for partitions

    private void lookUp(PartitionSlot slot) {
        PartitionDirectory directory = engine.directory();
        SubscribedPartition partition = slot.partition;
        boolean follows = engine.follows(partition);
        boolean avoidsFollower = follows && (slot.damage != null || slot.owesPosition);
        ReaderSource local = avoidsFollower ? null : engine.local(partition, request.isolation());
        slot.readsFollower = follows && local != null;
        if (local != null) {
            found(slot, local);
            return;
        }
        if (!directory.exists(partition.topicId())) {
            fail(new SubscriptionException(
                    Code.TOPIC_DELETED, "topic '" + partition.name().topic() + "' was deleted"));
            return;
        }
        PartitionDirectory.Leader leader =
                directory.leader(partition.topicId(), partition.name().partition());
        boolean here =
                directory.isPlacedHere(partition.topicId(), partition.name().partition())
                        && slot.lookups < SubscriptionSettings.LOCAL_LOOKUPS;
        if (leader.broker() != SubscriptionException.NO_BROKER && (avoidsFollower || !here)) {
            found(slot, engine.remote(partition, request.isolation(), leader));
        } else {
            lookUpLater(slot);
        }
    }

    private void lookUpLater(PartitionSlot slot) {
        slot.lookups++;
        if (slot.lookups > SubscriptionSettings.MAX_LOOKUPS && slot.damage != null) {
            fail(slot.damage);
        } else if (slot.lookups > SubscriptionSettings.MAX_LOOKUPS) {
            fail(SubscriptionException.unavailable(slot.partition.name()));
        } else {
            scheduleOnce(new PartitionSlot.LookUp(slot), SubscriptionSettings.LOOKUP_INTERVAL);
        }
    }

    private void found(PartitionSlot slot, ReaderSource source) {
        slot.reader = subscriber.open(slot.partition.name(), source);
        if (core.isPlaced(slot.index)) {
            core.found(slot.index);
            return;
        }
        StartPosition from = request.from();
        if (slot.added) {
            from = StartPosition.earliest();
        } else if (from instanceof StartPosition.Offsets offsets) {
            from = slot.partition.isOfAnotherTopic(offsets.positions())
                    ? StartPosition.earliest()
                    : offsets.otherwise();
        }
        later(slot.reader.offsetOf(from), (offset, unknown) -> startsAt(slot, offset, unknown));
    }

    /** Whoever says where it goes on need not wait until there is somebody to read from: leadership may just be changing. */
    private void placeWhereKnown(PartitionSlot slot) {
        if (request.from() instanceof StartPosition.Offsets offsets) {
            slot.partition.placeIn(offsets.positions()).ifPresent(offset -> {
                core.placed(slot.index, offset);
                placed(slot);
            });
        }
    }

    private void startsAt(PartitionSlot slot, Long offset, Throwable unknown) {
        if (unknown != null) {
            readFailed(slot, unknown);
        } else if (core.isPlaced(slot.index)) {
            // It was sought meanwhile.
            core.found(slot.index);
        } else if (offset == null) {
            lost(slot);
        } else {
            core.placed(slot.index, offset);
            placed(slot);
        }
    }

    private void placed(PartitionSlot slot) {
        starts.put(slot.partition.name(), core.readAt(slot.index));
        if (starts.size() == slots.size()) {
            control.startIsKnown(Positions.of(starts)
                    .ofTopics(SubscribedPartition.topicIds(
                            slots.stream().map(known -> known.partition).toList())));
        }
    }

    private void readFailed(PartitionSlot slot, Throwable cause) {
        if (SubscriptionException.awaitsRepair(cause)) {
            slot.damage = cause;
            lost(slot);
        } else {
            fail(cause);
        }
    }

    /** The reader can't read any more. */
    private void lost(PartitionSlot slot) {
        engine.meters().lookups.increment();
        slot.close();
        // At once only the first time: it may be there and useless.
        if (slot.lookups == 0) {
            slot.lookups++;
            lookUp(slot);
        } else {
            lookUpLater(slot);
        }
    }

    // ---- reading

    private void pulled() {
        core.pulled();
        guarded(() -> {});
    }

    /** Delivers what it can, begins the reads that may begin, as long as there are some of both. */
    private void pump() {
        boolean began = true;
        while (began && !ended) {
            deliver();
            memory.restrict(isAvailable(out));
            began = false;
            ReadOrder order = core.nextRead();
            while (order != null) {
                began = true;
                begin(order);
                order = ended ? null : core.nextRead();
            }
        }
        Duration look = ended ? null : memory.nextLook();
        if (look != null) {
            scheduleOnce(Timer.MEMORY, look);
        }
        if (!ended && core.needsReview() && !isTimerActive(Timer.REVIEW)) {
            scheduleOnce(Timer.REVIEW, engine.settings().slowAfter().dividedBy(2));
        }
    }

    private void deliver() {
        if (isAvailable(out)) {
            SubscriptionEvent event = core.poll(engine.isCounted() ? memory.handover : Handover.WHOLE);
            if (event != null) {
                memory.delivered();
                if (event instanceof SubscriptionEvent.Records records) {
                    engine.meters().records.add(records.records().size());
                }
                push(out, event);
            }
        }
    }

    private void begin(ReadOrder order) {
        if (!engine.isCounted() || core.isLive(order.partition())) {
            read(order, () -> {});
            return;
        }
        ReadPermits.Permit permit = memory.permit();
        later(permit.granted, (granted, never) -> read(order, () -> memory.read(permit)));
    }

    private void read(ReadOrder order, Runnable taken) {
        PartitionSlot slot = slots.get(order.partition());
        if (slot.reader == null) {
            taken.run();
            core.lost(order);
            return;
        }
        later(slot.reader.read(order.offset(), order.maxBytes()), (read, broken) -> {
            taken.run();
            finished(slot, order, read, broken);
        });
    }

    private void finished(PartitionSlot slot, ReadOrder order, PartitionRead read, Throwable broken) {
        boolean current = core.isCurrent(order);
        if (broken != null) {
            core.lost(order);
            readFailed(slot, broken);
        } else if (read == PartitionRead.Moved.INSTANCE || (slot.owesPosition && slot.readsFollower)) {
            core.lost(order);
            lost(slot);
        } else if (!current) {
            core.readDone(order, List.of(), false);
        } else if (read instanceof PartitionRead.Batches batches) {
            took(slot, order, batches);
        } else if (read instanceof PartitionRead.Downloading downloading) {
            slot.lookups = 0;
            // Meanwhile its place and its room in the buffer serve the other partitions.
            core.lost(order);
            later(downloading.retry(), (nothing, never) -> core.found(slot.index));
        } else if (read instanceof PartitionRead.BelowStart below) {
            slot.lookups = 0;
            core.deleted(order, below.logStartOffset());
        } else if (read instanceof PartitionRead.BeyondEnd beyond) {
            beyondEnd(slot, order, beyond.logEndOffset());
        }
    }

    private void beyondEnd(PartitionSlot slot, ReadOrder order, long logEndOffset) {
        if (request.from() instanceof StartPosition.Offsets offsets && offsets.restarts()) {
            core.lost(order);
            later(
                    slot.reader.offsetOf(StartPosition.earliest()),
                    (start, unknown) -> restartsAt(slot, order, start, unknown));
        } else {
            fail(SubscriptionException.beyondEnd(slot.partition.name(), order.offset(), logEndOffset));
        }
    }

    private void restartsAt(PartitionSlot slot, ReadOrder order, Long start, Throwable unknown) {
        if (unknown != null) {
            fail(unknown);
        } else if (start == null) {
            lost(slot);
        } else {
            // unless it was sought meanwhile
            if (core.readAt(slot.index) == order.offset()) {
                core.seek(slot.index, start);
            }
            core.found(slot.index);
        }
    }

    private void took(PartitionSlot slot, ReadOrder order, PartitionRead.Batches read) {
        slot.lookups = 0;
        slot.damage = null;
        boolean vain = slot.woken && read.batches().isEmpty() && !slot.readsIndex();
        slot.woken = false;
        if (slot.owesPosition) {
            slot.owesPosition = !core.reportPosition(slot.index);
        }
        if (core.readDone(order, read.batches(), read.endReached())) {
            if (vain) {
                scheduleOnce(new PartitionSlot.Recheck(slot), SubscriptionSettings.RECHECK_INTERVAL);
            } else {
                await(slot);
            }
        }
    }

    private void await(PartitionSlot slot) {
        slot.await(core.readAt(slot.index));
        if (slot.defersProgress() && !control.fetchesProgress() && !isTimerActive(Timer.PROGRESS)) {
            scheduleOnce(Timer.PROGRESS, SubscriptionSettings.PROGRESS_INTERVAL);
        }
    }

    private void readProgress() {
        slots.stream().filter(PartitionSlot::readsIndex).forEach(slot -> core.dataAvailable(slot.index));
    }

    private void woken(PartitionSlot slot) {
        if (core.isAtEnd(slot.index)) {
            slot.woken = true;
            if (slot.reader == null || slot.reader.isClosed()) {
                core.lost(slot.index);
                lost(slot);
            } else {
                core.dataAvailable(slot.index);
            }
        }
    }

    @Override
    public void onTimer(Object key) {
        guarded(() -> {
            if (key instanceof PartitionSlot.LookUp lookUp) {
                lookUp(lookUp.slot());
            } else if (key instanceof PartitionSlot.Recheck recheck) {
                recheck(recheck.slot());
            } else if (key == Timer.MEMORY) {
                memory.look(isAvailable(out));
            } else if (key == Timer.REVIEW) {
                core.review();
            } else if (key == Timer.PROGRESS && !control.fetchesProgress()) {
                readProgress();
            }
        });
    }

    private void recheck(PartitionSlot slot) {
        if (core.isAtEnd(slot.index)) {
            if (slot.reader.isClosed()) {
                core.lost(slot.index);
                lost(slot);
            } else {
                await(slot);
            }
        }
    }

    /** At once if it is there already, else when it comes, on the stream's thread. */
    private <T> void later(CompletionStage<T> stage, BiConsumer<T, Throwable> then) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        if (future.isDone() && !future.isCompletedExceptionally()) {
            then.accept(future.join(), null);
        } else {
            stage.whenComplete((value, cause) ->
                    onStream.invoke(() -> then.accept(value, SubscriptionException.unwrapped(cause))));
        }
    }
}
