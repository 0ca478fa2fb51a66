/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import io.netty.util.concurrent.ScheduledFuture;
import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.kafka.api.LedPartitions;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.LogView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.FetchRequestData;

/**
 * One Fetch request on its way.
 *
 * <pre>
 *   LOOKING --- enough bytes, an error, or no wait asked for ---> ANSWERED
 *      ^  |                                                          ^
 *      |  +--- not enough, not ---> WAITING --- time is up, a newer fetch of the session, or the connection is gone
 *      |       in memory, or a         |
 *      |       position in doubt       |
 *      +--- a partition called, or ----+
 *           a download or load ended
 * </pre>
 *
 * Everything but {@link #wake} runs on the request's event loop, under the session's lock.
 */
final class FetchCall {
    private final FetchHandler handler;
    private final RequestContext context;
    private final FetchSession session;
    private final Reply reply;
    private final PartitionReader reader;
    private final boolean followers;
    private final ClosestReplica closest;
    private final boolean incremental;
    private final int minBytes;
    private final int maxBytes;
    private final int maxWaitMs;
    private final AtomicBoolean wakeSent = new AtomicBoolean();
    private ScheduledFuture<?> deadline;
    private boolean waiting;
    private boolean answered;

    /** Null as long as there are none. */
    private DoubtfulPositions doubts;

    /** Ends the wait for downloads and loads; null if there is none. */
    private CompletableFuture<Void> readWait;

    /** Null until records have to be loaded from the disk. */
    private DiskWait diskWait;

    private boolean timeIsUp;

    /** @param incremental only what has changed is answered */
    FetchCall(
            FetchHandler handler,
            RequestContext context,
            FetchRequestData request,
            FetchSession session,
            boolean incremental,
            Reply reply) {
        this.handler = handler;
        this.context = context;
        this.session = session;
        this.reply = reply;
        this.incremental = incremental;
        this.followers = FetchHandler.readsFromFollowers(context);
        this.closest = handler.closestReplica(context, request);
        this.reader = new PartitionReader(
                handler.node(), context.access(), handler.prefetcher(context), request.isolationLevel() == 1);
        this.maxBytes = Math.min(request.maxBytes(), handler.responseBytesMax(context));
        this.minBytes = Math.min(request.minBytes(), maxBytes);
        this.maxWaitMs = request.maxWaitMs();
    }

    /** From any thread: a partition may have something. */
    void wake() {
        if (wakeSent.compareAndSet(false, true)) {
            hop(this::onWake);
        }
    }

    private void hop(Runnable task) {
        try {
            context.eventLoop().execute(reply.guarded(task, this::onGone));
        } catch (RejectedExecutionException e) {
            // The listener is closing, and the connection with it.
            wakeSent.set(true);
        }
    }

    private void onWake() {
        wakeSent.set(false);
        synchronized (session) {
            if (!answered) {
                lookAgain();
            }
        }
    }

    private void onDeadline() {
        synchronized (session) {
            timeIsUp = true;
            if (!answered) {
                lookAgain();
            }
        }
    }

    /** From a partition's thread: it has made sure whether it leads. */
    private void onConfirmed(FetchPartition partition, boolean leads) {
        hop(() -> {
            synchronized (session) {
                doubts.answered(partition, leads);
                if (!answered) {
                    lookAgain();
                }
            }
        });
    }

    /** The session has a newer fetch, or the connection has ended: nobody waits for records any more. */
    private void onGone() {
        synchronized (session) {
            if (!answered) {
                answer(List.of());
            }
        }
    }

    /** From any thread: a newer request of the session is here. */
    private void supersede() {
        hop(this::onGone);
    }

    void start() {
        synchronized (session) {
            FetchCall older = session.waits().pending();
            session.waits().pending(this);
            if (older != null) {
                older.supersede();
            }
            if (incremental && handler.throttle(context, 0)) {
                answer(List.of());
            } else {
                lookAgain();
            }
        }
    }

    private void lookAgain() {
        session.waits().takeCalls();
        endReadWait();
        if (!isDue()) {
            await();
            return;
        }
        ResponseRoom room = new ResponseRoom(maxBytes);
        List<PartitionRead> reads = readAll(room);
        boolean loads = !room.loads().isEmpty() && handler.mayWait(waiting);
        if (loads && diskWait == null) {
            diskWait = new DiskWait(context.eventLoop(), this::wake);
        }
        if (doubts != null && doubts.areOpen() && !timeIsUp) {
            reads.forEach(PartitionRead::release);
            await();
        } else if (loads && diskWait.isForAll()) {
            reads.forEach(PartitionRead::release);
            // It registers at no partition, because one with an error would then count as quiet.
            beginWait();
            wakeAfter(List.of(CompletableFuture.allOf(room.loads().toArray(CompletableFuture<?>[]::new))));
        } else if (((loads && !diskWait.isOver()) || (room.isIncomplete() && mayWait()))
                && reads.stream().noneMatch(PartitionRead::endsWait)) {
            await();
            wakeAfter(room.awaited());
        } else {
            answer(reads);
        }
    }

    /** Looks again when the first of them has ended. */
    private void wakeAfter(List<CompletableFuture<Void>> reads) {
        CompletableFuture<Void> stop = new CompletableFuture<>();
        readWait = stop;
        CompletableFuture<?> unused = Downloads.any(reads, stop).thenRun(() -> {
            if (!stop.isDone()) {
                wake();
            }
        });
    }

    /** The downloads and loads go on, for the next fetch. */
    private void endReadWait() {
        if (readWait != null) {
            readWait.complete(null);
            readWait = null;
        }
    }

    private boolean mayWait() {
        return !timeIsUp && maxWaitMs > 0 && minBytes > 0 && handler.mayWait(waiting);
    }

    /** Whether to answer now: something is wrong, enough is there, or nothing may be waited for. Partitions that don't exist keep nobody from waiting for the others. */
    private boolean isDue() {
        if (!mayWait() || session.size() == 0) {
            return true;
        }
        MetadataImage image = handler.node().metadata();
        long bytes = 0;
        boolean mayGive = false;
        for (FetchPartition partition : session.partitions()) {
            if (reader.isQuiet(partition, image)) {
                mayGive = true;
                continue;
            }
            PartitionHandle handle = handle(partition, image);
            LogView view = handle == null ? null : handle.view();
            PartitionRead obstacle = reader.obstacle(partition, image, handle, view);
            if (obstacle != null && obstacle.isOfUnknown()) {
                continue;
            }
            if (obstacle != null || elsewhere(partition, image, handle) >= 0) {
                return true;
            }
            mayGive = true;
            bytes += reader.available(partition, view);
            if (bytes >= minBytes) {
                return true;
            }
        }
        return !mayGive;
    }

    private void register() {
        MetadataImage image = handler.node().metadata();
        for (FetchPartition partition : session.partitions()) {
            PartitionHandle handle = reader.isQuiet(partition, image) ? null : handle(partition, image);
            if (handle != null && (doubts == null || !doubts.concern(partition))) {
                long seen = Math.max(partition.fetchOffset, reader.end(handle.view()));
                session.waits().register(partition, handle, seen, reader.bound());
            }
        }
    }

    /** The leader here, else the follower if the client may read from one. */
    private PartitionHandle handle(FetchPartition partition, MetadataImage image) {
        TopicInfo topic = partition.topic(image);
        if (topic == null || partition.isDenied(context.access(), image)) {
            return null;
        }
        PartitionHandle leader = handler.node().leader(topic.id(), partition.key.partition());
        return leader != null || !followers ? leader : handler.node().follower(topic.id(), partition.key.partition());
    }

    /** The broker that the client had better read from; -1 for this one. */
    private int elsewhere(FetchPartition partition, MetadataImage image, PartitionHandle handle) {
        return closest == null ? -1 : closest.of(partition, image, handle);
    }

    private void await() {
        register();
        beginWait();
    }

    private void beginWait() {
        if (!waiting) {
            waiting = true;
            handler.waitBegins();
            reply.whenGone(this::onGone);
            int waitMs = doubts == null ? maxWaitMs : Math.max(maxWaitMs, LedPartitions.STILL_LEADS_MAX_MS);
            deadline = context.eventLoop()
                    .schedule(reply.guarded(this::onDeadline, this::onGone), waitMs, TimeUnit.MILLISECONDS);
        }
    }

    private void answer(List<PartitionRead> reads) {
        answered = true;
        endReadWait();
        if (diskWait != null) {
            diskWait.cancel();
        }
        if (waiting) {
            handler.waitEnds();
            deadline.cancel(false);
        }
        if (equals(session.waits().pending())) {
            session.waits().pending(null);
        }
        session.waits().takeCalls();
        long bytes = 0;
        for (PartitionRead read : reads) {
            read.noteSent();
            bytes += read.length();
            if (read.length() > 0) {
                session.moveToEnd(read.partition());
                count(read);
            } else if (read.preferredReplica() >= 0) {
                closest.sent(read.partition());
            }
        }
        if (bytes > 0) {
            handler.throttle(context, bytes);
        }
        if (!session.isKept()) {
            session.cancelWaits();
        }
        reply.send(new FetchResponse(context, handler.services(), session.id(), reader.withReadAhead(reads)));
    }

    private void count(PartitionRead read) {
        PartitionHandle handle = read.partition().readFrom;
        handle.sent(read.length());
        if (!handle.leads()) {
            handler.redirects().servedByFollower(read.length());
        }
    }

    private List<PartitionRead> readAll(ResponseRoom room) {
        MetadataImage image = handler.node().metadata();
        List<PartitionRead> reads = new ArrayList<>();
        for (FetchPartition partition : session.partitions()) {
            if (incremental && reader.isQuiet(partition, image) && partition.sentHighWatermark >= 0) {
                continue;
            }
            PartitionRead read = read(partition, image, room);
            if (!incremental || read.isNews()) {
                reads.add(read);
            }
        }
        return reads;
    }

    private PartitionRead read(FetchPartition partition, MetadataImage image, ResponseRoom room) {
        PartitionHandle handle = handle(partition, image);
        LogView view = handle == null ? null : handle.view();
        PartitionRead obstacle = reader.obstacle(partition, image, handle, view);
        if (obstacle != null) {
            return PartitionReader.isDoubtful(partition, handle, obstacle)
                    ? doubt(partition, handle, obstacle)
                    : obstacle;
        }
        int elsewhere = elsewhere(partition, image, handle);
        if (elsewhere >= 0) {
            return reader.elsewhere(partition, view, elsewhere);
        }
        partition.readFrom = handle;
        return reader.read(partition, handle, view, room);
    }

    private PartitionRead doubt(FetchPartition partition, PartitionHandle handle, PartitionRead wrong) {
        if (doubts == null) {
            doubts = new DoubtfulPositions();
        }
        return doubts.read(partition, handle, wrong, this::onConfirmed);
    }
}
