/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Runs the clients of a load program, each on its own thread. */
public final class Parallel {
    public interface Task {
        void run(int index) throws Exception;
    }

    private Parallel() {}

    /** Returns when all have finished, and throws if one has failed. */
    public static void run(int count, Task task) throws InterruptedException, ExecutionException {
        List<Callable<Integer>> tasks = IntStream.range(0, count)
                .<Callable<Integer>>mapToObj(index -> () -> {
                    task.run(index);
                    return index;
                })
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            for (Future<Integer> result : threads.invokeAll(tasks)) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
