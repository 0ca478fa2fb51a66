/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.batch.Decompressors;
import io.sluice.log.file.LogFiles;
import io.sluice.log.journal.Journal;
import io.sluice.log.meters.LogMeters;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/**
 * What all logs of a node share. One for a node: the bound on open files is in it.
 *
 * @param files the way to the disk
 * @param clock the time
 * @param background runs what must not hold up a partition's writer: forcing complete segments to disk
 * @param limits see {@link LogLimits}
 * @param openSegments the bound on open files
 * @param decompressors memory for decompression, lent
 * @param checkBuffers memory for checking old records, lent
 * @param meters what is counted
 * @param journal null for logs that force their own segments, and wait for that
 */
public record LogContext(
        LogFiles files,
        InstantSource clock,
        Executor background,
        LogLimits limits,
        OpenSegments openSegments,
        Decompressors decompressors,
        CheckBuffers checkBuffers,
        LogMeters meters,
        Journal journal) {

    public static LogContext of(LogFiles files, InstantSource clock, Executor background, LogLimits limits) {
        return new LogContext(
                files,
                clock,
                background,
                limits,
                new OpenSegments(limits.maxOpenSegments()),
                new Decompressors(limits.maxDecompressedBytes()),
                new CheckBuffers(),
                new LogMeters(),
                null);
    }

    /** For a log that the node can't work without: see {@link LogFiles#essential}. */
    public LogContext essential() {
        return new LogContext(
                files.essential(),
                clock,
                background,
                limits,
                openSegments,
                decompressors,
                checkBuffers,
                meters,
                journal);
    }

    public LogContext with(Journal shared) {
        return new LogContext(
                files, clock, background, limits, openSegments, decompressors, checkBuffers, meters, shared);
    }

    /** Default limits, and background work done at once: for tests and tools. */
    public static LogContext of(LogFiles files, InstantSource clock) {
        return of(files, clock, Runnable::run, LogLimits.DEFAULTS);
    }
}
