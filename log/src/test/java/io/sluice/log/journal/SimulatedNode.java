/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import io.sluice.log.LogModel;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.LongSupplier;

/** One run of a process with a journal. Its threads are queues, so a test decides when their tasks run. */
final class SimulatedNode {
    final Queue<Runnable> commits = new ArrayDeque<>();
    final Queue<Runnable> forces = new ArrayDeque<>();
    final Queue<Runnable> later = new ArrayDeque<>();
    final Queue<Runnable> background = new ArrayDeque<>();
    final List<Queue<Runnable>> threads = List.of(commits, forces, later, background);
    final LogContext context;
    long nowMs = LogModel.NOW_MS;

    SimulatedNode(PowerDisk disk, Journal.Sizes sizes, LongSupplier salts) throws IOException {
        LogContext plain = LogContext.of(disk, () -> Instant.ofEpochMilli(nowMs), background::add, LogLimits.DEFAULTS);
        context = plain.with(Journal.open(
                disk,
                PowerDisk.HOME,
                sizes,
                new Journal.Threads(commits::add, forces::add, later::add),
                salts,
                plain.meters()));
    }

    static void runNext(Queue<Runnable> thread) {
        if (!thread.isEmpty()) {
            thread.remove().run();
        }
    }

    void runAll() {
        while (threads.stream().anyMatch(thread -> !thread.isEmpty())) {
            threads.forEach(SimulatedNode::runNext);
        }
    }
}
