/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import akka.actor.typed.DispatcherSelector;
import io.sluice.actors.DispatcherNames;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.ShareResponse.Delays;
import io.sluice.actors.share.core.Demand;
import io.sluice.actors.share.core.Holdings;
import io.sluice.actors.share.core.Progress;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.actors.tree.Branch;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The share partitions of the partitions that this node leads. Each starts with its first request. Thread-safe; nothing blocks. */
public final class SharePartitions {
    private static final Logger LOG = LoggerFactory.getLogger(SharePartitions.class);

    private final Map<ShareKey, ShareHandle> handles = new ConcurrentHashMap<>();
    private final AtomicLong started = new AtomicLong();
    private final AtomicBoolean limitReported = new AtomicBoolean();
    private final Branch parent;
    private final BiFunction<UUID, Integer, PartitionHandle> leaders;
    private final ShareContext context;

    /** @param leaders finds a partition that this node leads, or returns null */
    public SharePartitions(Branch parent, BiFunction<UUID, Integer, PartitionHandle> leaders, ShareContext context) {
        this.parent = parent;
        this.leaders = leaders;
        this.context = context;
    }

    public int size() {
        return handles.size();
    }

    public ShareConfig config(String group) {
        return context.configs().apply(group);
    }

    public Holdings newHoldings() {
        return new Holdings(context.clock()::millis);
    }

    /** Finds or starts a share partition. If that is not possible, the handle is closed and says why. */
    public ShareHandle open(ShareKey key) {
        ShareHandle known = running(key);
        if (known != null) {
            return known;
        }
        ShareHandle handle = new ShareHandle(key, leaders.apply(key.topicId(), key.partition()), context);
        if (handle.partition == null) {
            handle.close(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
        } else if (handles.size() >= context.limits().partitions()) {
            refuse(handle);
        } else {
            ShareHandle concurrent = handles.putIfAbsent(key, handle);
            if (concurrent != null) {
                return concurrent;
            }
            start(handle);
        }
        return handle;
    }

    /** Replies once, on any thread, with the response type of the request. */
    public void submit(ShareRequest<?> request, Consumer<ShareResponse> reply) {
        BiConsumer<ErrorCode, String> refuse = (error, message) -> reply.accept(request.failed(error, message));
        ShareHandle running = running(request.key());
        if (request instanceof ShareRequest.Acknowledge acknowledge) {
            open(request.key()).submit(new ShareHandle.Call(share -> share.acknowledge(acknowledge, reply), refuse));
        } else if (request instanceof ShareRequest.Redrive redrive) {
            open(request.key()).submit(new ShareHandle.Call(share -> share.redrive(redrive, reply), refuse));
        } else if (request instanceof ShareRequest.Acquire acquire) {
            acquire(acquire, reply);
        } else if (request instanceof ShareRequest.Await) {
            await(request.key(), reply);
        } else if (request instanceof ShareRequest.Describe describe) {
            if (running == null) {
                describeStored(describe, reply);
            } else {
                running.submit(new ShareHandle.Call(
                        share -> share.describe(reply), (error, message) -> describeStored(describe, reply)));
            }
        } else if (running == null) {
            reply.accept(ShareResponse.Done.OK);
        } else if (request instanceof ShareRequest.Release release) {
            running.submit(new ShareHandle.Call(share -> share.release(release, reply), refuse));
        } else if (request instanceof ShareRequest.Undo undo) {
            running.submit(new ShareHandle.Call(share -> share.undo(undo, reply), refuse));
        } else {
            running.submit(new ShareHandle.Call(share -> share.verify(reply), refuse));
        }
    }

    /** Nobody waits any more for the request that was submitted with this reply. */
    public void abandon(ShareRequest<?> request, Consumer<ShareResponse> reply) {
        ShareHandle handle = handles.get(request.key());
        if (handle != null) {
            handle.cancel(reply);
        }
    }

    private ShareHandle running(ShareKey key) {
        ShareHandle handle = handles.get(key);
        if (handle != null && handle.partition.isClosed()) {
            handles.remove(key, handle);
            handle.wake();
            return null;
        }
        return handle;
    }

    private void start(ShareHandle handle) {
        Runnable unregister = () -> handles.remove(handle.key, handle);
        var unused = parent.spawn(
                        SharePartition.create(handle, context, unregister),
                        "share-" + handle.partition.partition() + "-" + started.incrementAndGet(),
                        DispatcherSelector.fromConfig(DispatcherNames.PARTITION))
                .exceptionally(_ -> {
                    unregister.run();
                    handle.close(ErrorCode.NOT_LEADER_OR_FOLLOWER, "The broker is stopping.");
                    return null;
                });
    }

    private void refuse(ShareHandle handle) {
        String message = "The broker already serves " + context.limits().partitions()
                + " share partitions (sluice.share.partitions.max).";
        context.metrics().refusedPartitions.increment();
        if (!limitReported.getAndSet(true)) {
            LOG.warn("{} Consumers of further partitions have to wait.", message);
        }
        handle.close(ErrorCode.KAFKA_STORAGE_ERROR, message);
    }

    private void acquire(ShareRequest.Acquire request, Consumer<ShareResponse> reply) {
        int lockMs = request.lockMs() == ShareRequest.GROUP_LOCK
                ? config(request.key().group()).lockMs()
                : Math.max(
                        context.limits().minLockMs(), Math.min(context.limits().maxLockMs(), request.lockMs()));
        Demand demand = new Demand(
                request.owner(),
                request.maxRecords(),
                request.maxBytes(),
                true,
                false,
                lockMs,
                0,
                request.takesSuspects());
        open(request.key()).fetch(demand, fetched -> {
            fetched.releaseSlices();
            // Queues retry storage errors silently, but their clients must hear of damage.
            ErrorCode error = fetched.lasting() ? ErrorCode.CORRUPT_MESSAGE : fetched.error();
            reply.accept(
                    new ShareResponse.Acquired(error, fetched.message(), lockMs, fetched.ranges(), fetched.suspect()));
        });
    }

    private void await(ShareKey key, Consumer<ShareResponse> reply) {
        ShareHandle.Waiter waiter = new ShareHandle.Waiter(
                Demand.NOTHING,
                0,
                () -> true,
                fetched -> reply.accept(new ShareResponse.Done(fetched.error(), fetched.message())));
        if (!open(key).await(reply, waiter)) {
            reply.accept(new ShareResponse.Done(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE, "Too many consumers are waiting (sluice.share.waiting.max)."));
        }
    }

    /** Starts the share partition only to count delayed or deleted records. For an unused one, that would choose its start offset. */
    private void describeStored(ShareRequest.Describe request, Consumer<ShareResponse> reply) {
        ShareKey key = request.key();
        PartitionHandle partition = leaders.apply(key.topicId(), key.partition());
        if (partition == null) {
            reply.accept(request.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, null));
            return;
        }
        long logStartOffset = partition.view().logStartOffset();
        context.states().ask(new StateRequest.Summarize(key, 0)).thenAccept(stored -> {
            if (stored.error() != ErrorCode.NONE && stored.error() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                reply.accept(request.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE, null));
            } else if (hasDeleted(stored.summary(), logStartOffset)
                    || (stored.summary().failed() > 0
                            && stored.lastDueMs() > context.timeOfDay().millis())) {
                open(key)
                        .submit(new ShareHandle.Call(
                                share -> share.describe(reply),
                                (error, message) -> reply.accept(request.failed(error, message))));
            } else {
                reply.accept(described(partition, config(key.group()), stored.summary(), 0, Delays.NONE, List.of()));
            }
        });
    }

    private static boolean hasDeleted(Progress.Summary summary, long logStartOffset) {
        return summary.startOffset() >= 0 && summary.firstUnfinished() < logStartOffset;
    }

    static ShareResponse.Described described(
            PartitionHandle partition,
            ShareConfig config,
            Progress.Summary summary,
            long acquired,
            Delays delays,
            List<Long> retries) {
        long lag = summary.lag(config.endOf(partition.view()));
        return new ShareResponse.Described(
                ErrorCode.NONE,
                null,
                summary.firstUnfinished(),
                partition.leaderEpoch(),
                lag,
                acquired,
                summary.failed(),
                delays,
                retries);
    }
}
