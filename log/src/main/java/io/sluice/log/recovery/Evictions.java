/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out on disk what a tiered log has evicted: replaces the file {@code tier}, and then deletes the segments. Both wait for a disk that uploads
 * keep busy, so they happen in the background. A crash before that leaves the log as it was before the eviction.
 *
 * <p>The log's writer calls it. Before it truncates the log, or touches the file {@code tier} itself, it must call {@link #complete}.
 */
public final class Evictions {
    private static final Logger LOG = LoggerFactory.getLogger(Evictions.class);

    private record Eviction(TierFile file, List<Segment> segments) {
        long bytes() {
            return segments.stream().mapToLong(Segment::sizeBytes).sum();
        }
    }

    private final LogFolder folder;
    private final LogContext context;
    private final Queue<Eviction> waiting = new ConcurrentLinkedQueue<>();
    private volatile boolean failed;

    public Evictions(LogFolder folder, LogContext context) {
        this.folder = folder;
        this.context = context;
    }

    /** @param segments no longer belong to the log */
    public void add(TierFile file, List<Segment> segments) {
        Eviction eviction = new Eviction(file, segments);
        context.meters().evictingBytes.add(eviction.bytes());
        waiting.add(eviction);
        try {
            context.background().execute(this::attempt);
        } catch (RejectedExecutionException stopping) {
            failed = true;
        }
    }

    private void attempt() {
        try {
            complete();
        } catch (IOException failure) {
            LOG.debug("{}: an eviction has failed, and is repeated", folder.path(), failure);
        }
    }

    /** Repeats what has failed in the background, so that the writer learns of a lasting failure. */
    public void retry() throws IOException {
        if (failed) {
            complete();
        }
    }

    /** Returns when all evictions are on disk. */
    public synchronized void complete() throws IOException {
        List<Eviction> all = List.copyOf(waiting);
        if (all.isEmpty()) {
            return;
        }
        try {
            folder.writeTier(all.get(all.size() - 1).file());
            for (Eviction eviction : all) {
                for (Segment segment : eviction.segments()) {
                    segment.delete();
                }
                removeFirst();
            }
            failed = false;
        } catch (IOException failure) {
            failed = true;
            throw failure;
        }
    }

    /** The log is closed. Waits for the eviction that is under way, and leaves the others to the next opening. */
    public synchronized void abandon() {
        while (!waiting.isEmpty()) {
            removeFirst().segments().forEach(Segment::close);
        }
    }

    private Eviction removeFirst() {
        Eviction first = waiting.remove();
        context.meters().evictingBytes.add(-first.bytes());
        return first;
    }
}
