/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.backup.job.UploadRelay.Request;
import io.sluice.backup.job.UploadRelay.Response;
import io.sluice.backup.job.UploadRelay.Task;
import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupKey;
import io.sluice.log.backup.BackupUpload;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.backup.PinnedLog;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/** Uploads the logs that this node has pinned, for as long as it holds their cut. Thread-safe; nothing blocks the caller. */
final class LocalUploads {
    private static final long POLL_MS = 500;
    private static final String RELEASED = "it has restarted, or lost contact with the controller. Try again";

    final LongAdder uploadedBytes = new LongAdder();

    private final BackupNode here;

    /** Null between backups. */
    private Run run;

    private volatile boolean stopping;

    LocalUploads(BackupNode here) {
        this.here = here;
    }

    synchronized CompletableFuture<Response> serve(Request request) {
        boolean known = run != null && run.serial == request.serial();
        if (request.tasks().isEmpty()) {
            CompletableFuture<Void> ended = known ? end() : CompletableFuture.completedFuture(null);
            return ended.thenApply(nothing -> new Response(List.of(), 0, 0, null, false));
        } else if (!here.cuts().holds(request.serial())) {
            return CompletableFuture.completedFuture(Response.failed(RELEASED));
        } else if (!known) {
            var unused = end();
            run = new Run(request.serial(), request.keyCheck());
        }
        return run.poll(request.tasks());
    }

    /** Completes when no upload runs any more. */
    synchronized CompletableFuture<Void> stop() {
        stopping = true;
        return end();
    }

    private CompletableFuture<Void> end() {
        if (run == null) {
            return CompletableFuture.completedFuture(null);
        }
        run.error.compareAndSet(null, stopping ? "it is stopping. Try again" : RELEASED);
        CompletableFuture<Void> ended =
                CompletableFuture.allOf(run.results.values().toArray(CompletableFuture[]::new));
        run = null;
        return ended;
    }

    /** The uploads of one backup. */
    private final class Run {
        final long serial;
        final String keyCheck;
        final AtomicReference<String> error = new AtomicReference<>();
        final LongAdder bytes = new LongAdder();
        final AtomicInteger shortened = new AtomicInteger();

        /** A result is null after an error. The lock of the outer class guards the map. */
        final Map<TopicPartition, CompletableFuture<PartitionBackup>> results = new HashMap<>();

        final AtomicInteger unfinished = new AtomicInteger();

        /** Answers the latest poll. */
        volatile CompletableFuture<Void> due = CompletableFuture.completedFuture(null);

        Run(long serial, String keyCheck) {
            this.serial = serial;
            this.keyCheck = keyCheck;
        }

        CompletableFuture<Response> poll(List<Task> tasks) {
            List<CompletableFuture<PartitionBackup>> asked = tasks.stream()
                    .map(task -> results.computeIfAbsent(task.partition(), first -> start(task)))
                    .toList();
            CompletableFuture<Void> answer = new CompletableFuture<>();
            due = answer;
            answerIfIdle();
            return answer.completeOnTimeout(null, POLL_MS, TimeUnit.MILLISECONDS)
                    .thenApply(nothing -> new Response(
                            asked.stream()
                                    .map(result -> result.getNow(null))
                                    .filter(Objects::nonNull)
                                    .toList(),
                            bytes.sum(),
                            shortened.get(),
                            error.get(),
                            false));
        }

        private CompletableFuture<PartitionBackup> start(Task task) {
            unfinished.incrementAndGet();
            CompletableFuture<PartitionBackup> result =
                    CompletableFuture.supplyAsync(() -> attempt(task), here.transfers());
            var unused = result.thenRun(() -> {
                unfinished.decrementAndGet();
                answerIfIdle();
            });
            return result;
        }

        private void answerIfIdle() {
            if (unfinished.get() == 0) {
                due.complete(null);
            }
        }

        private PartitionBackup attempt(Task task) {
            try {
                checkMayRun();
                if (!here.keyCheck().equals(keyCheck)) {
                    throw new IOException(
                            "its " + BackupKey.SETTING + " is not that of the controller. Give all nodes the same key");
                }
                return upload(task.partition(), task.previous());
            } catch (IOException | RuntimeException | Error failure) {
                error.compareAndSet(null, RunningJob.describe(failure));
                return null;
            }
        }

        private PartitionBackup upload(TopicPartition partition, PartitionBackup previous) throws IOException {
            BackupUpload upload = new BackupUpload(
                    here.tier().through(here.retryingStore(this::checkMayRun)),
                    serial,
                    partition.topicId(),
                    partition.partition(),
                    here.key(),
                    (done, uploaded) -> advanced(uploaded));
            try (PinnedLog log = here.cuts()
                    .pinned(serial, partition.topicId(), partition.partition())
                    .orElseThrow(() -> new IOException(RELEASED))) {
                PartitionBackup saved = upload.run(log, previous);
                if (saved.startOffset() > log.startOffset()) {
                    shortened.incrementAndGet();
                }
                return saved;
            } catch (IOException failure) {
                // The release of a cut deletes the files, which must not be taken for damage.
                checkMayRun();
                if (failure instanceof LogCorruptException damage && damage.offset() >= 0) {
                    suspect(partition, damage.offset());
                    throw new IOException(
                            partition + " is damaged: " + damage.getMessage()
                                    + ". Try again when sluice cluster scrub reports its repair",
                            failure);
                }
                throw new IOException("could not upload " + partition + ": " + RunningJob.describe(failure), failure);
            }
        }

        private void advanced(long uploaded) throws IOException {
            bytes.add(uploaded);
            uploadedBytes.add(uploaded);
            checkMayRun();
        }

        private void checkMayRun() throws IOException {
            if (stopping) {
                throw new IOException("it is stopping. Try again");
            } else if (error.get() != null || !here.cuts().holds(serial)) {
                throw new IOException(RELEASED);
            }
        }
    }

    private void suspect(TopicPartition partition, long offset) {
        PartitionHandle leader = here.node().leader(partition.topicId(), partition.partition());
        PartitionHandle replica =
                leader == null ? here.node().follower(partition.topicId(), partition.partition()) : leader;
        if (replica != null) {
            replica.suspect(offset);
        }
    }
}
