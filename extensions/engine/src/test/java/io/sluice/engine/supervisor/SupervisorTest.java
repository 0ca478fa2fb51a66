/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.sluice.engine.supervisor.EngineProgram.Launch;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts that never get a process. {@link EngineIT} has those that do. */
class SupervisorTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final Timing TIMING = Timing.standard(60_000);

    private record Start(CompletableFuture<Launch> launch) {}

    private final TestProbe<Start> starts = KIT.createTestProbe();
    private final EngineStatus status = new EngineStatus();
    private final AtomicLong nowMs = new AtomicLong();
    private ActorRef<Supervisor.Command> supervisor;
    private CompletableFuture<Launch> first;

    @BeforeEach
    void beginAStart(@TempDir Path data) {
        supervisor = KIT.spawn(
                Supervisor.create(new Program(), TIMING, data, status, () -> Instant.ofEpochMilli(nowMs.get())));
        supervisor.tell(new Supervisor.SetNeeded(true));
        first = nextStart();
    }

    @AfterEach
    void stopSupervisor() {
        KIT.stop(supervisor, Patience.WITHIN);
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void aFailedPreparationIsExplainedAndRepeated() {
        first.completeExceptionally(new IOException("No plugins."));

        EngineUnavailableException refusal = refusal();
        assertThat(refusal).hasMessage("The worker has failed: No plugins.");
        assertThat(refusal.retryAfter()).contains(Duration.ofMillis(TIMING.firstDelayMs()));

        pass(TIMING.firstDelayMs());
        nextStart().completeExceptionally(new IOException());

        assertThat(refusal()).hasMessage("The worker has failed: java.io.IOException.");
        assertThat(status.failures.sum()).isEqualTo(2);
    }

    @Test
    void aProcessThatCannotBeCreatedIsAFailure() {
        first.complete(new Launch(Path.of("worker.jar"), List.of("-Dname=\0"), Map.of(), Set.of()));

        assertThat(refusal()).hasMessageStartingWith("The worker has failed: ").hasMessageContaining("null character");
    }

    @Test
    void anAbandonedStartGetsNoProcess() {
        CompletableFuture<Launch> second = abandonAndStartAgain();

        // Without a jar, an attempt to run this would crash the supervisor.
        first.complete(new Launch(null, List.of(), Map.of(), Set.of()));
        second.completeExceptionally(new IOException("second"));

        assertThat(refusal()).hasMessage("The worker has failed: second.");
    }

    @Test
    void theFailureOfAnAbandonedStartDoesNotEndTheNext() {
        CompletableFuture<Launch> second = abandonAndStartAgain();

        first.completeExceptionally(new IOException("first"));
        second.completeExceptionally(new IOException("second"));

        assertThat(refusal()).hasMessage("The worker has failed: second.");
    }

    @Test
    void aStoppingNodeDoesNotWaitForAPreparation() {
        supervisor.tell(Supervisor.Close.INSTANCE);

        assertThat(status.closed).succeedsWithin(Patience.WITHIN);
        assertThat(refusal()).hasMessage("The worker is not running.");
        assertThat(status.failures.sum()).isZero();
    }

    private CompletableFuture<Launch> abandonAndStartAgain() {
        pass(TIMING.startMs());
        assertThat(refusal()).hasMessage("The worker has failed: it was killed because it was not ready within 180 s.");
        pass(TIMING.firstDelayMs());
        return nextStart();
    }

    /** Any message makes the supervisor read the clock. */
    private void pass(long ms) {
        nowMs.addAndGet(ms);
        supervisor.tell(new Supervisor.SetNeeded(true));
    }

    private CompletableFuture<Launch> nextStart() {
        return starts.receiveMessage(Patience.WITHIN).launch();
    }

    private EngineUnavailableException refusal() {
        var running = new CompletableFuture<Engine.Address>();
        supervisor.tell(new Supervisor.Use(running));
        return running.handle((address, failure) -> (EngineUnavailableException) failure)
                .orTimeout(Patience.WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private final class Program implements EngineProgram {
        @Override
        public String name() {
            return "worker";
        }

        @Override
        public String title() {
            return "worker";
        }

        @Override
        public Optional<String> obstacle() {
            return Optional.empty();
        }

        @Override
        public CompletionStage<Launch> prepare() {
            var launch = new CompletableFuture<Launch>();
            starts.ref().tell(new Start(launch));
            return launch;
        }

        @Override
        public Optional<String> outdated() {
            return Optional.empty();
        }
    }
}
