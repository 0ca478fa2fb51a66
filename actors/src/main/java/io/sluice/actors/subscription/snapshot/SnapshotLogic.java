/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionEvent.Gap;
import io.sluice.actors.subscription.SubscriptionEvent.Records;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionException.Code;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.log.batch.Record;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * One reader: the rows of the shared tables, and then the changes from an ordinary subscription.
 *
 * <p>That subscription runs from the beginning. It checks the request, counts against the node's limit, and finds the
 * starts and ends of the logs. It gets no demand, and so reads nothing, until it was moved to the end of the snapshot.
 *
 * <p>The control and the tables call from other threads, and their calls are handed to the stream.
 */
final class SnapshotLogic extends GraphStageLogic implements TableRead.Listener {
    private static final int EVENT_BYTES = 64 << 10;

    final SnapshotControl control = new SnapshotControl(this);
    private final SnapshotSubscriptions engine;
    private final Tables tables;
    private final SubscriptionRequest request;
    private final boolean conflates;
    private final Outlet<SubscriptionEvent> out;
    private final AsyncCallback<Runnable> onStream = createAsyncCallback(this::run);
    private final List<SnapshotMemory.Account> accounts = new ArrayList<>();
    private final Map<String, BooleanSupplier> tombstoneExpiry = new HashMap<>();
    private final Map<String, TableRead> reads = new HashMap<>();
    private final Map<PartitionName, Long> ends = new HashMap<>();
    private final Set<PartitionName> unsent = new LinkedHashSet<>();
    private final Map<PartitionName, Boolean> paused = new HashMap<>();
    /** The offset of the oldest record that the reader has got from each partition. */
    private final Map<PartitionName, Long> oldest = new HashMap<>();

    @SuppressWarnings("UnnecessaryLambda") // The watcher is forgotten by its identity, so it must be one object.
    private final Consumer<Positions> onLogStarts = starts -> onStream.invoke(() -> logsStartAt(starts));

    private final Map<PartitionName, Long> logStarts = new HashMap<>();
    private Map<String, String> topicIds = Map.of();
    private ReaderView view;
    private Conflation conflation;
    private SubSinkInlet<SubscriptionEvent> changes;
    private volatile SubscriptionControl log;
    private int loading;
    private boolean othersPaused;
    private boolean reading;
    private boolean ended;

    SnapshotLogic(SnapshotSubscriptions engine, SubscriptionRequest request, SourceShape<SubscriptionEvent> shape) {
        super(shape);
        this.engine = engine;
        this.tables = engine.tables;
        this.request = request;
        this.conflates = ((StartPosition.Snapshot) request.from()).conflate();
        this.loading = request.topics().size();
        this.out = shape.out();
        setHandler(out, new AbstractOutHandler() {
            @Override
            public void onPull() {
                run(() -> {});
            }
        });
    }

    @Override
    public void preStart() {
        view = new ReaderView(
                request.filter(),
                account(() -> failed(
                        SnapshotFailures.tooLarge("the keys that match this filter", tables.context.maxBytes()))),
                topic -> tombstoneExpiry.get(topic).getAsBoolean());
        conflation = new Conflation(account(() -> failed(SnapshotFailures.tooSlow())));
        if (request.policy() == SlowReaderPolicy.DROP) {
            fail(new SubscriptionException(
                    Code.INVALID_REQUEST, "a snapshot cannot drop records; use conflate instead"));
            return;
        }
        changes = new SubSinkInlet<>("changes");
        changes.setHandler(new AbstractInHandler() {
            @Override
            public void onPush() {
                run(() -> changed(changes.grab()));
            }

            @Override
            public void onUpstreamFailure(Throwable cause) {
                fail(cause);
            }
        });
        // The subscription shares this stage's thread, and with it the view.
        log = engine.log
                .subscribe(new SubscriptionRequest(
                        request.topics(),
                        StartPosition.earliest(),
                        request.isolation(),
                        view,
                        request.policy(),
                        request.bufferBytes()))
                .to(changes.sink())
                .run(subFusingMaterializer());
        later(log.started(), this::started);
    }

    private LongConsumer account(Runnable evict) {
        SnapshotMemory.Account account = tables.memory.forReader(evict);
        accounts.add(account);
        return account::add;
    }

    private void started(Positions starts) {
        control.startsAt(starts);
        topicIds = starts.topicIds();
        topicIds.keySet().forEach(topic -> tables.logStarts.watch(topic, onLogStarts));
        starts.topicIds().keySet().forEach(topic -> tombstoneExpiry.put(topic, tables.context.tombstoneExpiry(topic)));
        later(log.ends(), leaderEnds -> {
            var awaited = leaderEnds.byTopic();
            starts.byTopic().forEach((topic, logStarts) -> {
                var key = new TopicTable.Key(topic, starts.topicIds().get(topic), request.isolation(), engine.decoder);
                TableRead read = new TableRead(key, logStarts, awaited.get(topic), view.required(topic), this);
                reads.put(topic, read);
                onTables(() -> tables.open(read));
            });
        });
    }

    @Override
    public void opened(Map<PartitionName, Long> ofTopic) {
        onStream.invoke(() -> {
            ends.putAll(ofTopic);
            unsent.addAll(ofTopic.keySet());
            if (--loading == 0) {
                control.endsAt(ends);
            }
        });
    }

    @Override
    public void read(PartitionName partition, PartitionTable.Chunk chunk) {
        onStream.invoke(() -> {
            reading = false;
            List<Record> records = chunk.rows().stream().map(Row::toRecord).toList();
            SubscriptionEvent event =
                    view.changes(new Records(partition.topic(), partition.partition(), records, chunk.nextOffset()));
            boolean last = chunk.nextOffset() == ends.get(partition);
            if (last || event instanceof Records) {
                deliver(event);
            }
            if (last) {
                unsent.remove(partition);
            }
            if (unsent.isEmpty()) {
                log.seek(Positions.of(ends));
                reads.clear();
                ends.clear();
            }
        });
    }

    private void changed(SubscriptionEvent event) {
        PartitionName partition = new PartitionName(event.topic(), event.partition());
        if (event instanceof Gap) {
            throw SnapshotFailures.expired("changes of " + partition + " were deleted before they were read");
        }
        SubscriptionEvent change = event instanceof Records records ? view.changes(records) : event;
        if (conflates && !(isAvailable(out) && conflation.isEmpty() && isWanted(partition))) {
            conflation.add(change);
        } else {
            deliver(change);
        }
    }

    private void logsStartAt(Positions starts) {
        if (topicIds.entrySet().containsAll(starts.topicIds().entrySet())) {
            logStarts.putAll(starts.offsets());
            oldest.forEach(this::requireKept);
        }
    }

    /** The reader's keys are not known here, so only a new snapshot can take the deleted rows away. */
    private void requireKept(PartitionName partition, long offset) {
        if (offset < logStarts.getOrDefault(partition, 0L)) {
            throw SnapshotFailures.expired("retention or a purge has deleted records of " + partition);
        }
    }

    private void deliver(SubscriptionEvent event) {
        if (event instanceof Records rows) {
            PartitionName partition = new PartitionName(event.topic(), event.partition());
            requireKept(partition, oldest.merge(partition, rows.records().get(0).offset(), Math::min));
        }
        if (control.movePast(event)) {
            push(out, event);
        }
    }

    private void run(Runnable task) {
        try {
            if (!ended) {
                task.run();
            }
            if (!ended && loading == 0) {
                pump();
            }
        } catch (SubscriptionException refused) {
            fail(refused);
        }
    }

    private void pump() {
        if (!unsent.isEmpty()) {
            if (isAvailable(out) && !reading) {
                unsent.stream().filter(this::isWanted).findFirst().ifPresent(this::readNext);
            }
            return;
        }
        if (isAvailable(out) && !conflation.isEmpty()) {
            conflation.poll(this::isWanted, EVENT_BYTES).ifPresent(this::deliver);
        }
        if ((conflates || isAvailable(out)) && !changes.hasBeenPulled()) {
            changes.pull();
        }
    }

    private void readNext(PartitionName partition) {
        reading = true;
        TableRead read = reads.get(partition.topic());
        onTables(() -> read.next(partition, EVENT_BYTES));
    }

    private boolean isWanted(PartitionName partition) {
        return !paused.getOrDefault(partition, othersPaused);
    }

    void setPaused(Set<PartitionName> partitions, boolean pause) {
        onStream.invoke(() -> {
            partitions.forEach(partition -> paused.put(partition, pause));
            if (pause && !conflates) {
                log.pause(partitions);
            } else {
                log.resume(partitions);
            }
        });
    }

    void setAllPaused(boolean pause) {
        onStream.invoke(() -> {
            paused.clear();
            othersPaused = pause;
            if (pause && !conflates) {
                log.pause();
            } else {
                log.resume();
            }
        });
    }

    Positions advance(Positions handled) {
        return log == null ? handled : log.advance(handled);
    }

    void stop() {
        onStream.invoke(() -> {
            ended = true;
            completeStage();
        });
    }

    @Override
    public void failed(Throwable cause) {
        onStream.invoke(() -> fail(cause));
    }

    private void fail(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        Code code = cause instanceof SubscriptionException known ? known.code() : null;
        if (code == Code.SNAPSHOT_TOO_LARGE) {
            tables.context.meters().refused.increment();
        } else if (code == Code.SNAPSHOT_EXPIRED) {
            tables.context.meters().expired.increment();
        }
        ended = true;
        control.ended(cause);
        failStage(cause);
    }

    @Override
    public void postStop() {
        if (changes != null && !changes.isClosed()) {
            changes.cancel();
        }
        tables.logStarts.forget(topicIds.keySet(), onLogStarts);
        view.clear();
        conflation.clear();
        accounts.forEach(SnapshotMemory.Account::close);
        control.ended(new CancellationException("the subscription was stopped"));
        reads.values().forEach(read -> tables.executor.execute(read::close));
    }

    private void onTables(Runnable task) {
        tables.executor.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException failure) {
                failed(failure);
            }
        });
    }

    private void later(CompletionStage<Positions> stage, Consumer<Positions> then) {
        stage.whenComplete((positions, cause) ->
                onStream.invoke(cause == null ? () -> then.accept(positions) : () -> fail(cause)));
    }
}
