/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the expensive part of logins off the event loops. Client addresses take turns, so a flood of wrong passwords from
 * one address delays the others only slightly. Thread-safe.
 */
final class LoginQueue {
    private static final Logger LOG = LoggerFactory.getLogger(LoginQueue.class);
    private static final String BUSY = "Too many logins are waiting (sluice.authentication.waiting.max). Retry later.";

    private final Executor threads;
    private final int waitingMax;
    private final MeterRegistry meters;
    private final Map<InetAddress, Queue<Runnable>> byAddress = new LinkedHashMap<>();
    private int waiting;

    LoginQueue(Executor threads, int waitingMax, MeterRegistry meters) {
        this.threads = threads;
        this.waitingMax = waitingMax;
        this.meters = meters;
    }

    /** Runs a check when it is the address's turn. The stage never fails. */
    CompletionStage<Login> submit(InetAddress address, Supplier<Login> check) {
        return submit(address, check, Login.Unavailable::new);
    }

    /** @param unavailable makes the result from the reason why the check did not run */
    <T> CompletionStage<T> submit(InetAddress address, Supplier<T> check, Function<String, T> unavailable) {
        CompletableFuture<T> result = new CompletableFuture<>();
        if (!add(address, () -> result.complete(run(check, unavailable)))) {
            meters.counter("sluice.authentication.refused").increment();
            return CompletableFuture.completedFuture(unavailable.apply(BUSY));
        }
        try {
            threads.execute(() -> take().run());
        } catch (RejectedExecutionException stopped) {
            result.complete(unavailable.apply("The node is stopping."));
        }
        return result;
    }

    private static <T> T run(Supplier<T> check, Function<String, T> unavailable) {
        try {
            return check.get();
        } catch (RuntimeException | Error bug) {
            LOG.error("could not check a login", bug);
            return unavailable.apply("The credentials could not be checked.");
        }
    }

    /** An address may not hold more places than are left, so it can't fill the queue alone. */
    private synchronized boolean add(InetAddress address, Runnable check) {
        Queue<Runnable> queue = byAddress.getOrDefault(address, new ArrayDeque<>());
        if (queue.size() >= waitingMax - waiting) {
            return false;
        }
        queue.add(check);
        byAddress.putIfAbsent(address, queue);
        waiting++;
        return true;
    }

    private synchronized Runnable take() {
        InetAddress address = byAddress.keySet().iterator().next();
        Queue<Runnable> queue = byAddress.remove(address);
        Runnable check = queue.remove();
        if (!queue.isEmpty()) {
            byAddress.put(address, queue);
        }
        waiting--;
        return check;
    }
}
