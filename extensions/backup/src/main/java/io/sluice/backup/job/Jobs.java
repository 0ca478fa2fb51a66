/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.backup.catalog.BackupCatalog;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.job.BackupException.Reason;
import io.sluice.backup.job.BackupJob.Kind;
import io.sluice.backup.job.BackupJob.State;
import io.sluice.log.tier.ObjectStore;
import io.sluice.node.Node;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one job at a time, each on a thread of its own, and remembers the last ones. Thread-safe; nothing blocks the caller. */
final class Jobs {
    private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);
    private static final int REMEMBERED_MAX = 100;

    /** If the store is slower, the caller gets the job, and a refusal becomes its error. */
    private static final long ACCEPT_TIMEOUT_SECONDS = 5;

    final LongAdder failures = new LongAdder();

    private final BackupNode here;
    private final Schedule schedule;
    private final Creation creation;
    private final Deque<RunningJob> newestFirst = new ArrayDeque<>();
    private volatile boolean stopping;

    Jobs(BackupNode here, Schedule schedule, Creation creation) {
        this.here = here;
        this.schedule = schedule;
        this.creation = creation;
    }

    /** The node that has run a job, so that its outcome is also found after a change of the controller; or -1. */
    static int nodeOf(String id) {
        return id.matches("\\d{1,10}-[0-9a-f]{1,16}") ? (int) Long.parseLong(id.substring(0, id.indexOf('-'))) : -1;
    }

    /** @param id null for the newest */
    synchronized Optional<BackupJob> find(String id) {
        return newestFirst.stream()
                .filter(job -> id == null || job.id.equals(id))
                .findFirst()
                .map(RunningJob::snapshot);
    }

    synchronized CompletableFuture<BackupJob> start(Kind kind, String name) {
        Optional<BackupException> refusal = refusal();
        if (refusal.isPresent()) {
            return CompletableFuture.failedFuture(refusal.get());
        }
        RunningJob job = launch(kind, name, false);
        return job.accepted
                .completeOnTimeout(null, ACCEPT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenApply(accepted -> job.snapshot());
    }

    synchronized void startIfDue() {
        if (schedule.isDue(here.nowMs()) && refusal().isEmpty()) {
            launch(Kind.CREATE, null, true);
        }
    }

    synchronized CompletableFuture<Void> stop() {
        stopping = true;
        return newestFirst.isEmpty() ? CompletableFuture.completedFuture(null) : newestFirst.getFirst().ended;
    }

    private Optional<BackupException> refusal() {
        return obstacle()
                .map(why -> new BackupException(Reason.UNAVAILABLE, why))
                .or(() -> find(null)
                        .filter(job -> job.state() == State.RUNNING)
                        .map(job -> new BackupException(
                                Reason.CONFLICT,
                                "job " + job.id() + " is running, to " + task(job) + ". Try again when it has ended")));
    }

    private static String task(BackupJob job) {
        return job.kind().name().toLowerCase(Locale.ROOT)
                + (job.name() == null ? " a backup" : " backup " + job.name());
    }

    private Optional<String> obstacle() {
        Node node = here.node();
        if (stopping) {
            return Optional.of("node " + node.id() + " is stopping. Try again");
        } else if (node.metadata().tier().restoring()) {
            return Optional.of("the cluster is being restored. Try again when it is ready");
        } else if (!node.isReady()) {
            return Optional.of("node " + node.id() + " is starting. Try again when it is ready");
        }
        return here.isController()
                ? Optional.empty()
                : Optional.of("node " + node.id() + " is no longer the controller. Try again");
    }

    private RunningJob launch(Kind kind, String name, boolean scheduled) {
        String id = here.node().id() + "-" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
        RunningJob job = new RunningJob(id, kind, name, this::obstacle);
        Thread thread = new Thread(() -> run(job, name, scheduled), "sluice-backup");
        thread.setDaemon(true);
        thread.start();
        newestFirst.addFirst(job);
        if (newestFirst.size() > REMEMBERED_MAX) {
            newestFirst.removeLast();
        }
        return job;
    }

    private void run(RunningJob job, String name, boolean scheduled) {
        try {
            switch (job.kind) {
                case CREATE -> create(job, name, scheduled);
                case VERIFY -> verify(job, name);
                case DELETE -> delete(job, name);
            }
        } catch (IOException | RuntimeException | Error failure) {
            fail(job, failure, scheduled);
        } finally {
            job.snapshot()
                    .warnings()
                    .forEach(line -> LOG.warn("backup {}: {}", job.snapshot().name(), line));
            job.ended.complete(null);
        }
    }

    private synchronized void fail(RunningJob job, Throwable failure, boolean scheduled) {
        String why = RunningJob.describe(failure);
        if (scheduled) {
            schedule.failed(here.nowMs(), why);
        }
        boolean isRefusal = failure instanceof BackupException && !scheduled;
        if (!isRefusal) {
            failures.increment();
            LOG.warn("could not {}: {}", task(job.snapshot()), why);
            LOG.debug("the cause", failure);
        }
        job.end(State.FAILED, null, why);
        if (job.accepted.completeExceptionally(failure) && isRefusal) {
            newestFirst.remove(job);
        }
    }

    private void create(RunningJob job, String name, boolean scheduled) throws IOException {
        BackupCatalog catalog = creation.run(job, name, scheduled);
        BackupInfo backup = catalog.newest().orElseThrow();
        schedule.update(catalog.backups());
        schedule.succeeded();
        LOG.info(
                "created backup {}: {} partitions, {} bytes, {} uploaded",
                backup.name(),
                backup.partitions(),
                backup.bytes(),
                backup.uploadedBytes());
        job.sweep(here.store(), catalog, catalog.lastSerial());
        succeed(job, backup);
    }

    /** Under the lock, so that {@link #startIfDue} never sees the end of a job with the schedule from before it. */
    private synchronized void succeed(RunningJob job, BackupInfo backup) {
        job.end(State.SUCCEEDED, backup, null);
    }

    private void verify(RunningJob job, String name) throws IOException {
        BackupInfo backup = choose(job, readCatalog(name), name);
        boolean damaged = !new Verification(here, job).isWhole(backup);
        job.checkMayRun();
        BackupCatalog catalog = readCatalog(name);
        if (damaged || backup.damaged()) {
            catalog = catalog.mark(backup, damaged);
            schedule.update(catalog.backups());
        }
        BackupInfo marked = choose(job, catalog, backup.name());
        if (damaged) {
            failures.increment();
            job.end(
                    State.DAMAGED,
                    marked,
                    "backup " + backup.name()
                            + " is damaged. Create a new one, and verify the others, which may share its objects");
        } else {
            succeed(job, marked);
        }
    }

    private void delete(RunningJob job, String name) throws IOException {
        BackupCatalog before = readCatalog(name);
        BackupInfo backup = choose(job, before, name);
        BackupCatalog after;
        try {
            after = before.remove(backup);
        } catch (IOException failure) {
            throw RunningJob.unconfirmed(failure);
        }
        schedule.update(after.backups());
        LOG.info("deleted backup {}", name);
        job.sweep(here.store(), after, after.lastSerial());
        succeed(job, backup);
    }

    private BackupCatalog readCatalog(String wanted) throws IOException {
        ObjectStore store = here.store();
        if (!here.usesStore()) {
            throw notFound(wanted);
        }
        return BackupCatalog.read(store);
    }

    private static BackupInfo choose(RunningJob job, BackupCatalog catalog, String name) {
        BackupInfo backup = (name == null ? catalog.newest() : catalog.find(name)).orElseThrow(() -> notFound(name));
        job.accept(backup.name());
        return backup;
    }

    private static BackupException notFound(String name) {
        return new BackupException(
                Reason.NOT_FOUND, name == null ? "there is no backup yet" : "there is no backup " + name);
    }
}
