/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import io.sluice.backup.catalog.BackupCatalog;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.cut.Cuts;
import io.sluice.backup.job.BackupException.Reason;
import io.sluice.backup.job.BackupJob.Kind;
import io.sluice.backup.restore.Restore;
import io.sluice.backup.tiered.Backups;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.Restorable;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.metrics.Meters;
import io.sluice.node.notice.Notice;
import io.sluice.node.notice.NoticeSource;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What operators can do with whole backups, on any node. Thread-safe; nothing blocks. A future that fails has a
 * {@link BackupException} as its cause.
 */
public final class BackupService implements Service.Instance, NoticeSource {
    public static final Service SERVICE = BackupService::new;

    private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);

    /** The node has a timer with this interval already. */
    private static final Duration TICK = Duration.ofSeconds(1);

    private static final int TIMEOUT_MS = 15_000;
    private static final int CATCH_UP_TIMEOUT_MS = 5_000;
    private static final long STOP_TIMEOUT_SECONDS = 5;
    private static final long IDLE_THREAD_SECONDS = 5;

    private final BackupNode here;
    private final Schedule schedule;
    private final LocalUploads uploads;
    private final Creation creation;
    private final Jobs jobs;
    private final Backups tiered;
    private final Restore restore;
    private final RequestRelay<JobRelay.Request, JobRelay.Response> relay;
    private final Executor listings = pool("sluice-backup-list", 1);
    private final AtomicBoolean loading = new AtomicBoolean();

    private BackupService(Node node, ServiceContext context) {
        BrokerSettings settings = node.settings();
        Cuts cuts = new Cuts(node, context, Duration.ofMillis(settings.intValue("sluice.backup.pause.max.ms")));
        this.here = new BackupNode(
                node,
                context,
                new AtomicReference<>(),
                cuts,
                pool("sluice-backup-transfer", BackupNode.TRANSFER_THREADS),
                new LongAdder());
        this.schedule = new Schedule(
                settings.longValue("sluice.backup.interval.ms"), settings.longValue("sluice.backup.retention.ms"));
        this.uploads = new LocalUploads(here);
        this.creation = new Creation(here, schedule, here.relay("backup-upload", new UploadRelay(uploads)));
        this.jobs = new Jobs(here, schedule, creation);
        this.tiered = new Backups(context, node.groups());
        this.restore = new Restore(context, node.groupAccess(), () -> node.services(Restorable.class));
        this.relay = here.relay("backup", new JobRelay(jobs));
        // A node that stops by itself does not drain its services.
        CoordinatedShutdown.get(context.system())
                .addTask(
                        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
                        "backups",
                        () -> drain().thenApply(ended -> Done.getInstance()));
    }

    private static Executor pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, IDLE_THREAD_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public List<?> parts() {
        return List.of(this, restore);
    }

    @Override
    public void started(Service.Scheduler scheduler) {
        scheduler.every(tiered.tickInterval(), tiered::tick);
        Meters meters = here.context().meters();
        meters.gauge(
                "backup.age.seconds",
                "age of the newest backup, at the controller; otherwise -1",
                () -> schedule.ageSeconds(here.nowMs()));
        meters.gauge(
                "backup.overdue",
                "1 if no backup was completed for two intervals",
                () -> schedule.isOverdue(here.nowMs()) ? 1 : 0);
        meters.counter("backup.failures", "backup jobs that have failed or found damage", jobs.failures);
        meters.counter("backup.retries", "requests to the store that a backup has repeated", here.retries());
        meters.counter("backup.uploaded.bytes", "bytes that this node has added to backups", uploads.uploadedBytes);
        meters.gauge(
                "backup.pause.seconds",
                "how long the last backup of this node has paused writes",
                creation::lastPauseSeconds);
        if (here.node().settings().hasTierStore()) {
            scheduler.every(TICK, this::tick);
        }
    }

    private void tick() {
        if (!here.isController()) {
            schedule.deactivate();
            return;
        }
        schedule.activate(here.nowMs());
        if (schedule.needsCatalog(here.nowMs()) && loading.compareAndSet(false, true)) {
            var unused = list().whenComplete(this::loaded);
        }
        jobs.startIfDue();
    }

    private void loaded(List<BackupInfo> backups, Throwable failure) {
        if (failure == null) {
            schedule.load(backups);
        } else {
            schedule.failed(here.nowMs(), RunningJob.describe(failure));
            if (schedule.isOn()) {
                jobs.failures.increment();
                LOG.warn("no backup can be scheduled: {}", RunningJob.describe(failure));
            }
        }
        loading.set(false);
    }

    /** Only the controller has any. */
    @Override
    public Stream<Notice> notices(Access access) {
        return schedule.notices(here.nowMs(), access.allows(Operation.ALTER, Resource.CLUSTER));
    }

    /** The handover must not wait for a store that hangs. */
    @Override
    public CompletionStage<Void> drain() {
        return CompletableFuture.allOf(jobs.stop(), uploads.stop())
                .completeOnTimeout(null, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** @param name null for the time in UTC */
    public CompletableFuture<BackupJob> create(String name) {
        return start(Kind.CREATE, name);
    }

    /** @param name null for the newest backup */
    public CompletableFuture<BackupJob> verify(String name) {
        return start(Kind.VERIFY, name);
    }

    public CompletableFuture<BackupJob> delete(String name) {
        return start(Kind.DELETE, Objects.requireNonNull(name));
    }

    private CompletableFuture<BackupJob> start(Kind kind, String name) {
        if (name != null && !BackupInfo.isValidName(name)) {
            return CompletableFuture.failedFuture(
                    new BackupException(
                            Reason.INVALID,
                            "the name of a backup has up to " + BackupInfo.NAME_LENGTH_MAX
                                    + " letters, digits, dots, hyphens and underscores. It begins with a letter or digit, and is not true, false or tiered"));
        }
        return ask(here.node().controllerId(), kind, name).thenApply(Optional::orElseThrow);
    }

    public CompletableFuture<BackupJob> job(String id) {
        int owner = Jobs.nodeOf(id);
        CompletableFuture<Optional<BackupJob>> found =
                owner == here.node().id() || here.context().peers().isPresent(owner)
                        ? ask(owner, null, id)
                        : CompletableFuture.completedFuture(Optional.empty());
        return found.thenApply(job -> job.orElseThrow(() -> new BackupException(
                Reason.NOT_FOUND,
                "the job is unknown, or its node has stopped. sluice backup list shows which backups are complete")));
    }

    /** The job that the controller's node runs, or has run last. */
    public CompletableFuture<Optional<BackupJob>> lastJob() {
        return ask(here.node().controllerId(), null, null);
    }

    private CompletableFuture<Optional<BackupJob>> ask(int node, Kind starts, String subject) {
        return relay.ask(node, new JobRelay.Request(starts, subject), TIMEOUT_MS)
                .thenApply(response -> {
                    if (response.refusal() != null) {
                        throw response.refusal();
                    }
                    return Optional.ofNullable(response.job());
                });
    }

    /** The complete backups, the oldest first. */
    public CompletableFuture<List<BackupInfo>> list() {
        if (here.usesStore() || here.isController() || !here.node().settings().hasTierStore()) {
            return listStored();
        }
        // The first backup may be complete before this node hears that the cluster uses the store.
        return here.node()
                .controller()
                .awaitChanges(CATCH_UP_TIMEOUT_MS)
                .toCompletableFuture()
                .thenCompose(outcome -> {
                    // A cluster that is too old for this request has no store either.
                    if (outcome.error() != ErrorCode.NONE && outcome.error() != ErrorCode.UNSUPPORTED_VERSION) {
                        throw new BackupException(
                                Reason.UNAVAILABLE,
                                "node " + here.node().id()
                                        + " can't learn from the controller whether there are backups. Try again");
                    }
                    return listStored();
                });
    }

    private CompletableFuture<List<BackupInfo>> listStored() {
        if (!here.usesStore()) {
            return CompletableFuture.completedFuture(List.of());
        }
        // A task whose time is over is skipped, so requests do not pile up behind a store that hangs.
        return CompletableFuture.supplyAsync(this::readBackups, listings)
                .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    throw failure instanceof TimeoutException
                            ? new BackupException(Reason.UNAVAILABLE, "the store " + here.store() + " does not answer")
                            : BackupException.of(failure);
                });
    }

    private List<BackupInfo> readBackups() {
        try {
            return BackupCatalog.read(here.store()).backups();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
