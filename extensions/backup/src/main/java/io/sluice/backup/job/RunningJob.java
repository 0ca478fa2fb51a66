/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.backup.catalog.BackupCatalog;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.catalog.Sweep;
import io.sluice.backup.job.BackupJob.Kind;
import io.sluice.backup.job.BackupJob.State;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** What the threads of a job report, and how they learn that they must stop. Thread-safe. */
final class RunningJob {
    /** With these limits, a job fits into a message. */
    private static final int WARNINGS_MAX = 20;

    private static final int LINE_LENGTH_MAX = 2_000;
    private static final long CHECK_INTERVAL_MS = 500;

    final String id;
    final Kind kind;

    /** Completes when the request has passed its checks, or with its refusal. */
    final CompletableFuture<Void> accepted = new CompletableFuture<>();

    final CompletableFuture<Void> ended = new CompletableFuture<>();

    private final Supplier<Optional<String>> obstacle;
    private final List<String> warnings = new ArrayList<>();
    private String name;
    private State state = State.RUNNING;
    private int partitionsDone;
    private int partitions;
    private long bytes;
    private long pauseMs;
    private BackupInfo backup;
    private String error;

    /** @param obstacle why this node may not run jobs now */
    RunningJob(String id, Kind kind, String name, Supplier<Optional<String>> obstacle) {
        this.id = id;
        this.kind = kind;
        this.name = name;
        this.obstacle = obstacle;
    }

    /** The message of a failure, for the operator. */
    static String describe(Throwable failure) {
        if (failure instanceof CompletionException
                || failure instanceof ExecutionException
                || failure instanceof UncheckedIOException) {
            return describe(failure.getCause());
        }
        // The message of a file system's error may be only a path.
        boolean explains = failure instanceof BackupException
                || (failure instanceof IOException && !(failure instanceof FileSystemException));
        return shorten(explains && failure.getMessage() != null ? failure.getMessage() : failure.toString());
    }

    private static String shorten(String line) {
        return line.length() <= LINE_LENGTH_MAX ? line : line.substring(0, LINE_LENGTH_MAX) + "...";
    }

    void checkMayRun() throws IOException {
        Optional<String> reason = obstacle.get();
        if (reason.isPresent()) {
            throw new IOException(reason.get());
        }
    }

    /** Blocks for as long as the job may run. */
    <T> T await(CompletableFuture<T> future) throws IOException {
        checkMayRun();
        while (true) {
            try {
                return future.get(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException notYet) {
                checkMayRun();
            } catch (ExecutionException failure) {
                throw new IOException(describe(failure), failure);
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
                throw new IOException("the job was interrupted", interrupt);
            }
        }
    }

    /** The catalog may have been written all the same. */
    static IOException unconfirmed(IOException failure) {
        return new IOException(
                "the store has not confirmed the change: " + describe(failure)
                        + ". sluice backup list shows whether it was made",
                failure);
    }

    /** Objects that stay cost only space, so the job goes on. */
    void sweep(ObjectStore store, BackupCatalog catalog, long serialMax) {
        try {
            new Sweep(store, catalog.backups(), serialMax, this::warn).run(this::checkMayRun);
        } catch (IOException failure) {
            warn("unused objects stay in the store until a backup is created or deleted: " + describe(failure));
        }
    }

    void accept(String chosenName) {
        synchronized (this) {
            name = chosenName;
        }
        accepted.complete(null);
    }

    synchronized void plan(int allPartitions, long pausedMs) {
        partitions = allPartitions;
        pauseMs = pausedMs;
    }

    synchronized void advance(int morePartitions, long moreBytes) {
        partitionsDone += morePartitions;
        bytes += moreBytes;
    }

    synchronized void warn(String line) {
        if (warnings.size() < WARNINGS_MAX) {
            warnings.add(shorten(line));
        }
    }

    synchronized void end(State outcome, BackupInfo result, String why) {
        state = outcome;
        backup = result;
        error = why;
    }

    synchronized BackupJob snapshot() {
        return new BackupJob(
                id,
                kind,
                name,
                state,
                partitionsDone,
                partitions,
                bytes,
                pauseMs,
                backup,
                error,
                List.copyOf(warnings));
    }
}
