/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.typed.PostStop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The actor runs on the test's thread, and its timers fire only when the test says so. */
class ScrubberTest {
    private static final long WEEK_MS = Duration.ofDays(7).toMillis();
    private static final UUID TOPIC = new UUID(1, 2);
    private static final List<String> ALL = List.of("0@0", "0@1", "1@0", "1@1");

    @TempDir
    private Path folder;

    private final List<String> checked = new ArrayList<>();
    private final AtomicReference<Passes.Status> status = new AtomicReference<>();
    private long nowMs = 100 * WEEK_MS;
    private int offline = -1;
    private int openFiles;
    private BehaviorTestKit<Scrubber.Command> scrubber;

    /** Two replicas of two segments, each of which has one offset and takes two steps. */
    private final class TwoLogs implements Logs {
        @Override
        public List<Remainder> all() {
            return List.of(new Remainder(TOPIC, 0, 0, 2), new Remainder(TOPIC, 1, 0, 2));
        }

        @Override
        public long bytes() {
            return 8_000;
        }

        @Override
        public Check check(Remainder replica) {
            openFiles++;
            return new Check() {
                private int steps;

                @Override
                public CompletionStage<Step> next() {
                    if (replica.partition() == offline) {
                        return CompletableFuture.failedStage(new IOException("offline"));
                    } else if (++steps == 1) {
                        return CompletableFuture.completedStage(new Step(1_000, null));
                    }
                    checked.add(replica.partition() + "@" + replica.from());
                    return CompletableFuture.completedStage(
                            new Step(1_000, replica.between(replica.from() + 1, replica.to())));
                }

                @Override
                public void close() {
                    openFiles--;
                }
            };
        }
    }

    @Test
    void nothingRunsBetweenTwoPassesEvenAfterARestart() {
        start(WEEK_MS);
        tickAfter(Passes.FIRST_DELAY_MS);
        start(WEEK_MS);

        tickAfter(WEEK_MS - 1);

        assertThat(checked).isEqualTo(ALL);
        tickAfter(1);
        assertThat(checked).hasSize(8);
        assertThat(progress().checkedBytes()).isEqualTo(8_000);
        assertThat(openFiles).isZero();
    }

    @Test
    void aNodeThatRestartsAfterEachSegmentCompletesItsPassHoweverLongThatTakes() {
        for (int i = 0; i < ALL.size(); i++) {
            start(WEEK_MS);
            assertThat(progress().completed()).isNull();
            nowMs += WEEK_MS;
            scrubber.run(Scrubber.Tick.INSTANCE);
            scrubber.runOne();
            scrubber.runOne();
            scrubber.signal(PostStop.instance());
        }

        start(WEEK_MS);

        assertThat(checked).isEqualTo(ALL);
        assertThat(progress().completed()).isEqualTo(nowMs);
        assertThat(openFiles).isZero();
    }

    @Test
    void aRequestStartsFromTheBeginning() {
        start(WEEK_MS);
        nowMs += WEEK_MS;
        scrubber.run(Scrubber.Tick.INSTANCE);
        scrubber.runOne();

        begin(Long.MAX_VALUE);

        assertThat(checked).containsExactly("0@0", "0@0", "0@1", "1@0", "1@1");
        assertThat(openFiles).isZero();
    }

    @Test
    void withoutAnIntervalNothingIsDue() {
        start(0);

        tickAfter(10 * WEEK_MS);

        assertThat(checked).isEmpty();
        assertThat(progress().overdue()).isFalse();
    }

    @Test
    void anOfflineReplicaHoldsUpNoOtherButKeepsThePassIncomplete() {
        start(WEEK_MS);
        offline = 0;

        begin(Long.MAX_VALUE);

        assertThat(checked).containsExactly("1@0", "1@1");
        assertThat(status.get().deferred()).containsValue("offline");
        tickAfter(3 * WEEK_MS);
        assertThat(checked).hasSize(4);
        assertThat(progress().overdue()).isTrue();
        offline = -1;
        endPause();
        assertThat(progress().overdue()).isFalse();
        assertThat(status.get().deferred()).isEmpty();
    }

    @Test
    void theRateHoldsAPassBackWithinASegmentButNotAStop() {
        start(WEEK_MS);

        begin(1);

        assertThat(progress().checkedBytes()).isEqualTo(1_000);
        assertThat(lastTimer().duration()).isBetween(Duration.ofSeconds(900), Duration.ofSeconds(1_000));
        scrubber.signal(PostStop.instance());
        assertThat(checked).isEmpty();
        assertThat(openFiles).isZero();
    }

    @Test
    void aDamagedStateCostsOnlyANewPass() throws IOException {
        Files.write(folder.resolve("state"), new byte[100]);
        start(WEEK_MS);

        tickAfter(Passes.FIRST_DELAY_MS);

        assertThat(checked).isEqualTo(ALL);
    }

    private void start(long intervalMs) {
        Path file = folder.resolve("state");
        Logs logs = new TwoLogs();
        InstantSource clock = () -> Instant.ofEpochMilli(nowMs);
        var passes =
                new Passes(logs, new Passes.Schedule(intervalMs, Long.MAX_VALUE), clock, ScrubState.read(file, nowMs));
        status.set(passes.status());
        scrubber = BehaviorTestKit.create(Scrubber.create(
                passes,
                new Scrubber.Parts(logs, clock, state -> state.write(file), Runnable::run, status, new LongAdder())));
    }

    private ScrubReport.Progress progress() {
        return status.get().at(nowMs);
    }

    private void begin(long bytesPerSecond) {
        var started = new CompletableFuture<Long>();
        scrubber.run(new Scrubber.Begin(bytesPerSecond, started));
        assertThat(started).isCompletedWithValue(nowMs);
        runSteps();
    }

    private void tickAfter(long ms) {
        nowMs += ms;
        scrubber.run(Scrubber.Tick.INSTANCE);
        runSteps();
    }

    private Effect.TimerScheduled<?> lastTimer() {
        return (Effect.TimerScheduled<?>) scrubber.getAllEffects().stream()
                .filter(Effect.TimerScheduled.class::isInstance)
                .toList()
                .getLast();
    }

    private void endPause() {
        lastTimer().send().apply();
        runSteps();
    }

    private void runSteps() {
        while (scrubber.selfInbox().hasMessages()) {
            scrubber.runOne();
        }
    }
}
