/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import akka.actor.typed.ActorSystem;
import akka.pattern.Patterns;
import io.sluice.log.ErrorCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Sends the same numbered records until they are written, refused for good, or the time is up. */
final class RetriedAppend {
    /** How long a partition may refuse a stream's records for now: it has no leader, or too few replicas. */
    static final Duration GIVE_UP_AFTER = Duration.ofMinutes(2);

    /** For the replicas to have a batch, at each try. */
    private static final long TIMEOUT_MS = 30_000;

    private static final Duration WAIT_MIN = Duration.ofMillis(20);
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    /**
     * The end of all tries.
     *
     * @param results empty after a failure
     * @param failure of the last try; null if all records are written
     * @param mayBeWritten whether some try has ended without a verdict
     */
    record Outcome(List<RecordResult> results, ProduceException failure, boolean mayBeWritten) {}

    private final Supplier<ProduceRequest> requests;
    private final ActorSystem<?> system;
    private final InstantSource clock;
    private final long giveUpMs;
    private final int timeoutMs;
    private boolean mayBeWritten;

    /** @param requests asked for each try. The records and their numbers never change, so that a retry is recognised */
    RetriedAppend(Supplier<ProduceRequest> requests, Duration giveUpAfter, ActorSystem<?> system, InstantSource clock) {
        this.requests = requests;
        this.system = system;
        this.clock = clock;
        this.giveUpMs = clock.millis() + giveUpAfter.toMillis();
        this.timeoutMs = (int) Math.min(TIMEOUT_MS, giveUpAfter.toMillis());
    }

    CompletionStage<Outcome> start() {
        return append(WAIT_MIN);
    }

    private CompletionStage<Outcome> append(Duration wait) {
        try {
            ProduceRequest request = requests.get();
            return request.send(Acks.ALL, timeoutMs).thenCompose(done -> answered(request.results(), wait));
        } catch (ProduceException refused) {
            return retry(refused, wait);
        }
    }

    private CompletionStage<Outcome> answered(List<RecordResult> results, Duration wait) {
        ProduceException worst = null;
        for (RecordResult result : results) {
            if (result.failure() != null && (worst == null || worst.isRetriable())) {
                worst = result.failure();
            }
        }
        return worst == null ? CompletableFuture.completedFuture(new Outcome(results, null, true)) : retry(worst, wait);
    }

    private CompletionStage<Outcome> retry(ProduceException failure, Duration wait) {
        mayBeWritten |= failure.error() == ErrorCode.REQUEST_TIMED_OUT
                || failure.error() == ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
        if (!failure.isRetriable() || clock.millis() + wait.toMillis() > giveUpMs) {
            return CompletableFuture.completedFuture(new Outcome(List.of(), failure, mayBeWritten));
        }
        Duration twice = wait.multipliedBy(2);
        Duration next = twice.compareTo(WAIT_MAX) < 0 ? twice : WAIT_MAX;
        return Patterns.after(wait, system, () -> append(next));
    }
}
