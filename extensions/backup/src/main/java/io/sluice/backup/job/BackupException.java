/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import java.util.concurrent.CompletionException;

/** A request about backups was refused. The message is one line for the operator. */
public final class BackupException extends RuntimeException {
    /** What the caller can do about it. */
    public enum Reason {
        /** The name is not allowed. */
        INVALID,
        /** There is no such backup or job. */
        NOT_FOUND,
        /** The name is taken, another job runs, or the cluster is not set up for backups. */
        CONFLICT,
        /** Nothing was started, and a later attempt may succeed. */
        UNAVAILABLE,
        /** The other node has not answered, so a job may have started. */
        NO_ANSWER
    }

    private final Reason reason;

    public BackupException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    static BackupException of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof BackupException refusal
                ? refusal
                : new BackupException(Reason.UNAVAILABLE, RunningJob.describe(cause));
    }

    public Reason reason() {
        return reason;
    }
}
