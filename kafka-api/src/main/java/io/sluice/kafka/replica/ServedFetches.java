/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.sluice.actors.read.Prefetcher;
import io.sluice.actors.repair.FetchCheck;
import io.sluice.actors.repair.Repairs;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.kafka.api.ConnectionStates;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.link.LinkAnswer;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.link.ServedLink;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.node.Node;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fetches of one broker's replicas, on its connection.
 *
 * <pre>
 *   request --> ARMED --- its partition answers ---> READY --- a response has room ---> sent
 *                 |                                    |
 *                 +--- a newer fetch of the partition, cancelled, or the connection has ended ---> given up
 * </pre>
 *
 * An acknowledgement is a fetch, and never queues behind one that waits. A partition where nothing happens is one entry in a map here and one in its leader's memory.
 *
 * <p>Answers leave in the order in which they came, so that no partition starves: what does not fit into a response is the first in
 * the next one. All but {@link #answered} on the connection's event loop.
 */
final class ServedFetches implements ConnectionStates.State, ServedLink.Answers {
    private static final Logger LOG = LoggerFactory.getLogger(ServedFetches.class);

    /** After a log could not be read: the next fetch will fail in the same way, so that it shall not come at once. */
    private static final long UNREADABLE_PAUSE_MS = 1_000;

    private final int broker;
    private final EventLoop loop;
    private final Node node;
    private final ReplicaFetchLimits limits;
    private final ServedMetrics metrics;
    private final Map<ReplicaKey, ServedFetch> open = new HashMap<>();
    private final Deque<ServedFetch> ready = new ArrayDeque<>();
    private final ServedLink link;
    private final Executor checks;
    private final Prefetcher prefetcher;
    private int partitionMaxBytes;

    ServedFetches(
            int broker, EventLoop loop, Node node, ReplicaFetchLimits limits, ServedMetrics metrics, Executor checks) {
        this.checks = checks;
        this.prefetcher = new Prefetcher(node.coldReads());
        this.broker = broker;
        this.loop = loop;
        this.node = node;
        this.limits = limits;
        this.metrics = metrics;
        this.link = new ServedLink(loop, limits, metrics.link, this);
    }

    int broker() {
        return broker;
    }

    void take(int correlationId, ReplicaFetchRequest request, Reply reply) {
        link.endWait();
        request.cancelled().forEach(this::giveUp);
        request.fetches().forEach(this::arm);
        partitionMaxBytes = Math.min(request.partitionMaxBytes(), limits.partitionMaxBytes());
        link.answer(correlationId, request.link(), reply);
    }

    private void arm(ReplicaFetchRequest.Entry entry) {
        giveUp(entry.key());
        ServedFetch fetch = new ServedFetch(this, entry.key());
        open.put(entry.key(), fetch);
        metrics.armed.incrementAndGet();
        if (!node.replicas().fetch(broker, entry.key(), entry.fetch(), fetch)) {
            giveUp(entry.key());
        }
    }

    private void giveUp(ReplicaKey key) {
        ServedFetch fetch = open.remove(key);
        if (fetch != null) {
            fetch.giveUp();
            metrics.armed.decrementAndGet();
        }
    }

    /** From any thread: the partition has answered. */
    void answered(ServedFetch fetch) {
        link.run(fetch);
    }

    void comesHome(ServedFetch fetch) {
        if (!fetch.isGivenUp()) {
            ready.add(fetch);
        }
    }

    @Override
    public boolean isReady() {
        while (!ready.isEmpty()) {
            ServedFetch fetch = ready.peek();
            if (fetch.isGivenUp()) {
                ready.remove();
            } else if (fetch.needsLoad(partitionMaxBytes)) {
                ready.remove().load(prefetcher, partitionMaxBytes);
            } else if (fetch.needsPreparation()) {
                prepare(ready.remove());
            } else {
                return true;
            }
        }
        return false;
    }

    private void prepare(ServedFetch fetch) {
        try {
            checks.execute(fetch::prepare);
        } catch (RejectedExecutionException busy) {
            answerLater(fetch);
        }
    }

    private void answerLater(ServedFetch fetch) {
        ScheduledFuture<?> unused = loop.schedule(() -> emptyHanded(fetch), UNREADABLE_PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public List<ServedPart> collect(int maxBytes) {
        List<ServedPart> parts = new ArrayList<>(ready.size());
        int left = maxBytes;
        while (isReady() && parts.size() < ServedLink.ANSWERS_MAX) {
            ServedFetch fetch = ready.peek();
            long available = available(fetch);
            if (Math.min(available, partitionMaxBytes) > left && !parts.isEmpty()) {
                metrics.postponed.increment();
                break;
            }
            ready.remove();
            ServedPart part = available == 0 ? new ServedPart(fetch.key(), fetch.answer(), null) : read(fetch);
            if (part != null) {
                open.remove(fetch.key());
                metrics.armed.decrementAndGet();
                parts.add(part);
                left -= part.length();
            }
        }
        return parts;
    }

    private static long available(ServedFetch fetch) {
        LogView view = fetch.view();
        if (view == null || !(fetch.answer() instanceof ReplicaMessage.Records records)) {
            return 0;
        }
        return records.offset() >= view.logEndOffset()
                ? 0
                : Math.max(1, view.bytesFrom(records.offset(), LogView.Bound.LOG_END));
    }

    /** Null if the log can't be read: the fetch is answered later. */
    private ServedPart read(ServedFetch fetch) {
        long offset = ((ReplicaMessage.Records) fetch.answer()).offset();
        try {
            return new ServedPart(fetch.key(), fetch.answer(), checkedSlice(fetch, offset));
        } catch (OffsetOutOfRangeException | NotCachedException e) {
            // Deleted, evicted or cut off since the partition answered. It will say so to the next fetch.
            return new ServedPart(fetch.key(), fetch.answer(), null);
        } catch (IOException e) {
            if (!(e instanceof DamagedRangeException)) {
                LOG.error(
                        "could not read records for a replica: broker={} topicId={} partition={} offset={}: {}",
                        broker,
                        fetch.key().topicId(),
                        fetch.key().partition(),
                        offset,
                        e.toString());
                node.replicas().suspect(fetch.key(), Repairs.placeOf(e, offset));
            }
            answerLater(fetch);
            return null;
        }
    }

    private LogSlice checkedSlice(ServedFetch fetch, long offset) throws IOException {
        fetch.rethrowFailure();
        LogSlice slice =
                LinkAnswer.unlessEmpty(fetch.view().read(offset, partitionMaxBytes, true, LogView.Bound.LOG_END));
        if (slice == null) {
            return null;
        }
        try {
            int bytes =
                    FetchCheck.bytesToSend(fetch.view(), offset, fetch.answer().epoch(), slice);
            if (bytes == 0) {
                slice.release();
                return null;
            }
            return bytes < slice.length() ? slice.prefix(bytes) : slice;
        } catch (IOException | RuntimeException failure) {
            slice.release();
            throw failure;
        }
    }

    private void emptyHanded(ServedFetch fetch) {
        if (!fetch.isGivenUp() && !link.isClosed()) {
            fetch.withoutRecords();
            ready.add(fetch);
            link.respondIfReady();
        }
    }

    @Override
    public void connectionClosed() {
        link.close();
        prefetcher.cancel();
        List.copyOf(open.keySet()).forEach(this::giveUp);
        ready.clear();
    }
}
