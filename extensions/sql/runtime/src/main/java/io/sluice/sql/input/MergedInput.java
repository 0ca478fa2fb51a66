/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Names;
import io.sluice.sql.evaluation.CountedProblems;
import io.sluice.sql.evaluation.Counts;
import io.sluice.sql.merge.Merge;
import io.sluice.sql.merge.PartitionQueue;
import io.sluice.sql.merge.Watermark;
import io.sluice.sql.merge.Watermarks;
import io.sluice.sql.plan.Timing;
import io.sluice.sql.source.SourceRow;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The {@link Input} of a query on a node. Any thread may call {@link #stall} and {@link #rate}. */
public final class MergedInput implements Input {
    /** New partitions are noticed after this time at the latest. */
    private static final long IDLE_REQUEST_MS = 5_000;

    private static final long CLOSING_REQUEST_MS = 200;
    private static final long REQUEST_MS_MIN = 25;
    private static final long RESPONSE_POLL_MS = 5;
    private static final long STALL_MS = 20_000;

    /** Nobody sees a result before its commit, so records may gather until then. A fetch costs more than many rows. */
    private static final long GATHER_MS = 10;

    private final Job job;
    private final CountedProblems problems;
    private final TopicPartition task;
    private final boolean usesWatermark;
    private final boolean holdsResults;
    private final boolean commitsEarly;
    private final EarlyCommits commits = new EarlyCommits();

    /** The clock begins at the time of day, and never jumps. */
    private final long clockStart = System.currentTimeMillis() - System.nanoTime() / 1_000_000;

    private Function<Set<TopicPartition>, Map<TopicPartition, OffsetAndMetadata>> committed;
    private Merge merge;
    private Watermarks watermarks;
    private EndRequests requests;
    private volatile Fetcher fetcher;
    private volatile String stall;
    private volatile boolean isOpen;
    private volatile long polledAt;
    private boolean isTurnPending;
    private boolean hasRead;
    private Watermark watermark;
    private Watermark emitted;
    private Watermark lastCommitted;
    private Progress lastTurn;
    private long lastRowAt;

    /** A change of this needs a commit, even without a row. */
    private record Progress(long offsets, Counts counts) {}

    public MergedInput(Job job, CountedProblems problems) {
        this.job = job;
        this.problems = problems;
        task = new TopicPartition(Names.task(job.name()), 0);
        usesWatermark = job.plan().has(Timing::usesWatermark);
        holdsResults = Timing.delay(job.plan().root()) > 0;
        commitsEarly = job.commitsEarly();
    }

    /** The consumer of the query's group reads the committed offsets, because it waits for open transactions. */
    void readOffsetsWith(Function<Set<TopicPartition>, Map<TopicPartition, OffsetAndMetadata>> reader) {
        committed = reader;
    }

    private long now() {
        return clockStart + System.nanoTime() / 1_000_000;
    }

    @Override
    public String taskTopic() {
        return task.topic();
    }

    @Override
    public void open(Map<String, PartitionQueue.Reader> readers) {
        if (job.isLive() && hasRead) {
            // Without changelogs it would repeat rows, and count them twice.
            throw new SqlException("The live query has lost its place. Start it again");
        }
        close();
        List<TopicDescription> topics = job.describeSources();
        Set<TopicPartition> partitions = new HashSet<>(Set.of(task));
        topics.forEach(topic -> partitions.addAll(Client.partitions(topic)));
        Map<TopicPartition, OffsetAndMetadata> offsets = committed.apply(partitions);
        Checkpoint checkpoint = Checkpoint.of(offsets.get(task));
        problems.reset(checkpoint.counts());
        merge = new Merge(job.waits());
        watermarks = new Watermarks(merge, checkpoint.closed(), checkpoint.expired());
        watermark = new Watermark(checkpoint.closed(), checkpoint.expired(), -1);
        lastCommitted = watermark;
        emitted = Watermark.NONE;
        requests = new EndRequests(job);
        fetcher = new Fetcher(job, merge, readers, partitions.size() - 1, problems);
        isOpen = true;
        isTurnPending = false;
        lastTurn = null;
        lastRowAt = now();
        fetcher.follow(topics, offsets, lastRowAt);
        merge.refresh();
    }

    /** Whether the task runs here, and has used its last turn. Each poll asks this. */
    boolean isReady() {
        polledAt = now();
        commits.resumed(polledAt);
        return isOpen && !isTurnPending;
    }

    /** Fetches for at most this long. If it returns true, the task must get a turn. */
    boolean poll(Duration timeout) {
        requests.response().ifPresent(response -> {
            fetcher.accept(response, now());
            merge.needOrder(job.needsOrder());
            merge.refresh();
        });
        long untilRequest = nextRequestAt() - now();
        if (untilRequest <= 0 && !requests.isPending()) {
            requests.send(now(), merge.streamTime());
        }
        long wait = hasWork() ? 0 : requests.isPending() ? RESPONSE_POLL_MS : untilRequest;
        wait = Math.min(wait, timeout.toMillis());
        if (commits.hasChanges() && merge.hasCaughtUp()) {
            LockSupport.parkNanos(Math.min(Math.min(wait, GATHER_MS), commits.untilDue(now())) * 1_000_000);
            wait = 0;
        }
        fetcher.fetch(Duration.ofMillis(wait), this::now);
        merge.refresh();
        lastRowAt = merge.peek() == null ? lastRowAt : now();
        stall = blockedMs() > STALL_MS
                ? describeStall()
                : merge.heldFor(STALL_MS).map(MergedInput::describeHeld).orElse(null);
        isTurnPending = hasWork();
        return isTurnPending;
    }

    private boolean hasWork() {
        return merge.peek() != null
                || !watermark().equals(emitted)
                || !progress().equals(lastTurn)
                || isCommitDue();
    }

    private boolean isCommitDue() {
        return commits.untilDue(now()) == 0
                && merge.hasCaughtUp()
                && watermark().equals(emitted);
    }

    /** The query has done work that its next commit includes. */
    void noteChanges() {
        if (commitsEarly) {
            commits.noteChanges();
        }
    }

    private Progress progress() {
        return new Progress(
                merge.queues().stream().mapToLong(PartitionQueue::offset).sum(), problems.counts());
    }

    private long nextRequestAt() {
        long idle = requests.sentAt() + IDLE_REQUEST_MS;
        if (!merge.isEmpty() && merge.peek() == null) {
            long backOff = Math.min(1_000, REQUEST_MS_MIN + blockedMs() / 10);
            return Math.min(idle, Math.max(merge.awaitedMoment(), requests.sentAt() + backOff));
        }
        boolean isClosing = holdsResults
                && watermark.closed() < merge.streamTime()
                && requests.sentAt() < lastRowAt + IDLE_REQUEST_MS;
        return isClosing ? requests.sentAt() + CLOSING_REQUEST_MS : idle;
    }

    /** For how long it has known of a record that it can't process. */
    private long blockedMs() {
        long since = merge.isEmpty() ? merge.awaited().orElseThrow().behindSince() : merge.awaitedMoment();
        return Math.max(0, now() - Math.max(lastRowAt, since));
    }

    private static String describeHeld(PartitionQueue queue) {
        return "The rows of " + queue.partition()
                + " wait, because other partitions keep getting older ones. Check the clocks of the producers";
    }

    private String describeStall() {
        PartitionQueue queue = merge.awaited().orElse(null);
        if (queue == null || queue.askedAt() < now() - STALL_MS / 2) {
            return "It waits for a partition of its sources that does not answer. See `sluice cluster status`";
        }
        return queue.isBehind()
                ? "It waits for records of " + queue.partition()
                        + ". A transaction may be open there, or a quota used up"
                : "It waits until the queries that write the topic "
                        + queue.partition().topic() + " have caught up. Resume or terminate those that do not run";
    }

    /** Why it does not advance. */
    public Optional<String> stall() {
        return isOpen && now() - polledAt > STALL_MS
                ? Optional.of(
                        "One row or commit takes very long. A topic that it writes may be unavailable, or a row may have very many matches")
                : Optional.ofNullable(stall);
    }

    public double rate() {
        return fetcher == null ? 0 : fetcher.rate(now());
    }

    /** Adds the offsets of the sources to a commit that includes the task. */
    public Map<TopicPartition, OffsetAndMetadata> withSources(Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (!offsets.containsKey(task)) {
            return offsets;
        }
        Map<TopicPartition, OffsetAndMetadata> all = new HashMap<>(offsets);
        all.putAll(fetcher.offsets());
        all.put(
                task,
                new Checkpoint(watermark.closed(), watermark.expired(), emitted.closed(), problems.counts())
                        .asOffset());
        return all;
    }

    void hasCommitted() {
        lastCommitted = watermark;
    }

    @Override
    public SourceRow peek() {
        return merge.peek();
    }

    @Override
    public long partitionTime() {
        return merge.partitionTime();
    }

    @Override
    public void remove() {
        hasRead = true;
        merge.remove();
    }

    @Override
    public Watermark watermark() {
        watermark = usesWatermark ? watermarks.advance(now()) : watermark;
        // Rows that are read again after a crash must still find their state.
        return job.isAtLeastOnce()
                ? new Watermark(watermark.closed(), lastCommitted.expired(), lastCommitted.versions())
                : watermark;
    }

    @Override
    public boolean endTurn(Watermark done) {
        emitted = done;
        lastTurn = progress();
        isTurnPending = false;
        noteChanges();
        boolean isDue = isCommitDue();
        if (isDue) {
            commits.requested(now());
        }
        return isDue;
    }

    @Override
    public boolean isIdle() {
        return merge.isEmpty() && merge.queues().stream().allMatch(queue -> queue.completeAt(true) >= lastRowAt);
    }

    @Override
    public void close() {
        if (isOpen) {
            isOpen = false;
            stall = null;
            fetcher.close();
        }
    }
}
