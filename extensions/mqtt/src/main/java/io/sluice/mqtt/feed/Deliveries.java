/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.mqtt.feed.Feed.Subscriber;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects matches into one task for each executor, and counts what waits there. Only the feed's actor calls it. */
final class Deliveries {
    /** The reader pauses while this much waits for the event loops. */
    static final long WAITING_BYTES_MAX = 16 << 20;

    /** A batch with many subscribers is handed over in parts of this size, so that the limit holds within it too. */
    static final long ROUND_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);
    private static final int PAIR_BYTES = 16;

    private final IdentityHashMap<Executor, Task> tasks = new IdentityHashMap<>();
    private final AtomicLong waitingBytes;
    private final Runnable drained;
    private long roundBytes;

    /** @param drained called on any thread when the limit is no longer reached */
    Deliveries(AtomicLong waitingBytes, Runnable drained) {
        this.waitingBytes = waitingBytes;
        this.drained = drained;
    }

    boolean isFull() {
        return waitingBytes.get() >= WAITING_BYTES_MAX;
    }

    boolean isRoundFull() {
        return roundBytes >= ROUND_BYTES;
    }

    void add(Subscriber subscriber, StoredMessage message) {
        Task task = tasks.get(subscriber.executor());
        if (task == null) {
            task = new Task();
            tasks.put(subscriber.executor(), task);
        }
        roundBytes += task.add(subscriber, message);
    }

    void flush() {
        if (roundBytes == 0) {
            return;
        }
        waitingBytes.addAndGet(roundBytes);
        roundBytes = 0;
        tasks.forEach((executor, task) -> {
            if (!execute(executor, task)) {
                release(task.bytes);
            }
        });
        tasks.clear();
    }

    /** Returns false if the executor has stopped, and its connections with it. */
    static boolean execute(Executor executor, Runnable task) {
        try {
            executor.execute(task);
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    private void release(long bytes) {
        long before = waitingBytes.getAndAdd(-bytes);
        if (before >= WAITING_BYTES_MAX && before - bytes < WAITING_BYTES_MAX) {
            drained.run();
        }
    }

    private final class Task implements Runnable {
        private final List<Subscriber> subscribers = new ArrayList<>();
        private final List<StoredMessage> messages = new ArrayList<>();
        private long lastOffset = -1;
        private long bytes;

        /** A round has the messages of one partition. */
        long add(Subscriber subscriber, StoredMessage message) {
            long added = PAIR_BYTES
                    + (message.offset() == lastOffset ? 0L : message.message().weight());
            lastOffset = message.offset();
            subscribers.add(subscriber);
            messages.add(message);
            bytes += added;
            return added;
        }

        @Override
        public void run() {
            try {
                for (int i = 0; i < messages.size(); i++) {
                    offer(subscribers.get(i), messages.get(i));
                }
            } finally {
                release(bytes);
            }
        }

        private void offer(Subscriber subscriber, StoredMessage message) {
            try {
                subscriber.offer(message);
            } catch (RuntimeException failure) {
                LOG.error("An MQTT connection failed to take a message offset={}", message.offset(), failure);
            }
        }
    }
}
