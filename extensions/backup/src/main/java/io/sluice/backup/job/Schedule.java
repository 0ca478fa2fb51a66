/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.backup.catalog.BackupInfo;
import io.sluice.node.notice.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** When the next backup is due, and which ones it replaces. Times are those of the wall clock. Thread-safe. */
final class Schedule {
    static final long RETRY_MIN_MS = 10_000;
    static final long RETRY_MAX_MS = 15 * 60_000;

    private static final long NEVER = -1;

    private final long intervalMs;
    private final long retentionMs;

    private long activeSinceMs = NEVER;
    private boolean known;
    private long newestMs = NEVER;
    private long newestScheduledMs = NEVER;
    private long failedMs;
    private long retryMs;

    /** Why the last scheduled backup has failed; null after a success. */
    private String failure;

    /** The newest backup, if a verification has found it damaged; otherwise null. */
    private String damaged;

    Schedule(long intervalMs, long retentionMs) {
        this.intervalMs = intervalMs;
        this.retentionMs = retentionMs;
    }

    /** This node is the controller. */
    synchronized void activate(long nowMs) {
        if (activeSinceMs == NEVER) {
            activeSinceMs = nowMs;
        }
    }

    /** Another node may change the catalog from now on. */
    synchronized void deactivate() {
        activeSinceMs = NEVER;
        known = false;
        newestMs = NEVER;
        retryMs = 0;
        failure = null;
        damaged = null;
    }

    synchronized void update(List<BackupInfo> backups) {
        known = true;
        newestMs = newest(backups.stream());
        damaged = backups.stream()
                .reduce((older, newer) -> newer)
                .filter(BackupInfo::damaged)
                .map(BackupInfo::name)
                .orElse(null);
        newestScheduledMs = newest(backups.stream().filter(BackupInfo::scheduled));
    }

    /** A read that was slow must not undo what a job has reported meanwhile. */
    synchronized void load(List<BackupInfo> backups) {
        if (!known) {
            update(backups);
            succeeded();
        }
    }

    private static long newest(Stream<BackupInfo> backups) {
        return backups.filter(backup -> !backup.damaged())
                .mapToLong(BackupInfo::timeMs)
                .reduce(NEVER, (older, newer) -> newer);
    }

    synchronized void failed(long nowMs, String why) {
        failure = isOn() ? why : null;
        failedMs = nowMs;
        retryMs = Math.min(
                Math.max(RETRY_MIN_MS, 2 * retryMs), isOn() ? Math.min(RETRY_MAX_MS, intervalMs / 2) : RETRY_MAX_MS);
    }

    synchronized void succeeded() {
        retryMs = 0;
        failure = null;
    }

    boolean isOn() {
        return intervalMs > 0;
    }

    synchronized boolean needsCatalog(long nowMs) {
        return !known && hasPassed(retryMs, failedMs, nowMs);
    }

    synchronized boolean isDue(long nowMs) {
        return isOn()
                && known
                && hasPassed(retryMs, failedMs, nowMs)
                && (newestScheduledMs == NEVER || hasPassed(intervalMs, newestScheduledMs, nowMs));
    }

    /** A clock that was set far back must not stop the backups. */
    private static boolean hasPassed(long durationMs, long sinceMs, long nowMs) {
        return Math.abs(nowMs - sinceMs) >= durationMs;
    }

    /**
     * The retention is a recovery window: the newest backup from before it stays too. Otherwise, the first backup after a
     * long outage or a restore would delete all the others.
     */
    Predicate<BackupInfo> expired(List<BackupInfo> listed, BackupInfo created) {
        if (retentionMs < 0 || !created.scheduled()) {
            return old -> false;
        }
        long oldestKept = Stream.concat(listed.stream(), Stream.of(created))
                .filter(backup ->
                        backup.scheduled() && !backup.damaged() && created.timeMs() - backup.timeMs() >= retentionMs)
                .mapToLong(BackupInfo::serial)
                .max()
                .orElse(0);
        return old -> old.scheduled() && old.serial() < oldestKept;
    }

    /** -1 if no backup is known here. */
    synchronized long ageSeconds(long nowMs) {
        return newestMs == NEVER ? -1 : Math.max(0, nowMs - newestMs) / 1000;
    }

    synchronized boolean isOverdue(long nowMs) {
        return isOn()
                && activeSinceMs != NEVER
                && (nowMs - (newestMs == NEVER ? activeSinceMs : newestMs)) / 2 > intervalMs;
    }

    /** @param withCause whether the client may know why a backup has failed, which names topics and the store */
    synchronized Stream<Notice> notices(long nowMs, boolean withCause) {
        List<Notice> notices = new ArrayList<>();
        if (failure != null) {
            notices.add(notice(
                    "scheduled backups fail" + (withCause ? ": " + failure.replaceAll("\\s", " ") : ""),
                    "The log of the controller has each attempt."));
        } else if (isOverdue(nowMs)) {
            notices.add(notice(
                    "no backup was completed for two intervals", "Run sluice backup create, which shows the cause."));
        }
        if (damaged != null) {
            notices.add(notice(
                    "the newest backup, " + damaged + ", is damaged", "Create a new one, and verify the others."));
        }
        return notices.stream();
    }

    private static Notice notice(String text, String advice) {
        return new Notice(Notice.Kind.BACKUP, true, "", text, advice);
    }
}
