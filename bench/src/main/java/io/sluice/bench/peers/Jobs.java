/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import io.sluice.bench.measure.Histogram;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjDoubleConsumer;

/**
 * Ten workers take jobs of 100 bytes from one queue, and acknowledge each. The jobs come first as fast as the queue takes them, and then one by one at a
 * steady rate. The server's CPU time includes storing them.
 */
final class Jobs implements Workload {
    static final int WORKERS = 10;
    /** The jobs that a worker may hold without having acknowledged them. */
    static final int PREFETCH = 100;

    private static final int JOB_BYTES = 100;
    private static final int STEADY_PER_SECOND = 1_000;
    /** RabbitMQ is slower with a long queue, and a queue that keeps up has none. */
    private static final int UNFINISHED_MAX = 5_000;

    private final double scale;
    private final Map<Server, Run> runs = new HashMap<>();

    /** The producer's side of a queue whose workers run. */
    interface Queue {
        void send(byte[] job) throws IOException;
    }

    Jobs(double scale) {
        this.scale = scale;
    }

    @Override
    public void run(Server server, boolean warmup, ObjDoubleConsumer<String> figures) throws Exception {
        if (!runs.containsKey(server)) {
            runs.put(server, new Run(server));
        }
        Run run = runs.get(server);
        figures.accept("full load: jobs for each CPU second", run.jobsPerCpuSecond(50_000, 0));
        if (warmup) {
            run.jobsPerCpuSecond(25_000, 200_000);
        }
        figures.accept(
                "steady: jobs for each CPU second",
                run.jobsPerCpuSecond(4 * STEADY_PER_SECOND, 1_000_000_000L / STEADY_PER_SECOND));
        figures.accept("steady: p50, ms", run.quantileMs(0.5));
        figures.accept("steady: p99, ms", run.quantileMs(0.99));
    }

    private final class Run {
        private final Server server;
        private final Queue queue;
        private final Semaphore room = new Semaphore(UNFINISHED_MAX);
        private Histogram times = new Histogram();

        Run(Server server) throws Exception {
            this.server = server;
            this.queue = server.label().equals("rabbitmq")
                    ? new QuorumQueue(server, this::work)
                    : new ShareQueue(server, this::work);
        }

        private synchronized void work(byte[] job) {
            times.add((System.nanoTime() - ByteBuffer.wrap(job).getLong()) / 1_000);
            room.release();
        }

        synchronized double quantileMs(double quantile) {
            return times.quantileMs(quantile);
        }

        double jobsPerCpuSecond(int jobs, long stepNs) throws IOException, InterruptedException {
            int count = (int) Math.max(1, jobs * scale);
            synchronized (this) {
                times = new Histogram();
            }
            double before = server.cpuSeconds();
            long startNs = System.nanoTime();
            for (int i = 0; i < count; i++) {
                LockSupport.parkNanos(startNs + i * stepNs - System.nanoTime());
                take(1);
                queue.send(ByteBuffer.allocate(JOB_BYTES)
                        .putLong(System.nanoTime())
                        .array());
            }
            take(UNFINISHED_MAX);
            room.release(UNFINISHED_MAX);
            return count / (server.cpuSeconds() - before);
        }

        private void take(int places) throws InterruptedException {
            if (!room.tryAcquire(places, 1, TimeUnit.MINUTES)) {
                throw new IllegalStateException(server.label() + " has not delivered its jobs within a minute");
            }
        }
    }
}
