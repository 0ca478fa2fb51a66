/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.OwnThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScrubberTest {
    private static final long WEEK_MS = Duration.ofDays(7).toMillis();
    private static final UUID TOPIC = new UUID(1, 2);
    private static final List<String> ALL = List.of("0@0", "0@1", "1@0", "1@1");

    @TempDir
    private Path folder;

    private final AtomicLong nowMs = new AtomicLong(100 * WEEK_MS);
    private final List<String> checked = new CopyOnWriteArrayList<>();
    private final Deque<Runnable> threads = new ConcurrentLinkedDeque<>();
    private Runnable afterSegment = () -> {};
    private volatile int offline = -1;
    private Scrubber scrubber;

    /** Two replicas of two segments, each of which has one offset. */
    private final class TwoLogs implements Scrubber.Logs {
        @Override
        public List<Remainder> all() {
            return List.of(new Remainder(TOPIC, 0, 0, 2), new Remainder(TOPIC, 1, 0, 2));
        }

        @Override
        public long bytes() {
            return 4_000;
        }

        @Override
        public Remainder check(Remainder replica, LongConsumer read) throws IOException {
            if (replica.partition() == offline) {
                throw new IOException("offline");
            }
            read.accept(1_000);
            checked.add(replica.partition() + "@" + replica.from());
            afterSegment.run();
            return replica.between(replica.from() + 1, replica.to());
        }
    }

    @AfterEach
    void stop() {
        scrubber.stop().toCompletableFuture().join();
    }

    @Test
    void nothingRunsBetweenTwoPassesEvenAfterARestart() {
        start(WEEK_MS);
        tickAfter(Scrubber.FIRST_DELAY_MS);
        start(WEEK_MS);

        nowMs.addAndGet(WEEK_MS - 1);
        scrubber.tick();

        assertThat(threads).isEmpty();
        assertThat(checked).isEqualTo(ALL);
        tickAfter(1);
        assertThat(checked).hasSize(8);
    }

    @Test
    void aNodeThatRestartsAfterEachSegmentCompletesItsPassHoweverLongThatTakes() {
        afterSegment = () -> {
            var unused = scrubber.stop();
        };

        for (int i = 0; i < ALL.size(); i++) {
            start(WEEK_MS);
            assertThat(scrubber.progress().completed()).isNull();
            tickAfter(WEEK_MS);
        }

        start(WEEK_MS);
        assertThat(checked).isEqualTo(ALL);
        assertThat(scrubber.progress().completed()).isEqualTo(nowMs.get());
    }

    @Test
    void aRequestStartsFromTheBeginning() {
        start(WEEK_MS);
        afterSegment = () -> {
            afterSegment = () -> {};
            scrubber.begin(Long.MAX_VALUE);
        };

        tickAfter(WEEK_MS);

        assertThat(checked).containsExactly("0@0", "0@0", "0@1", "1@0", "1@1");
    }

    @Test
    void withoutAnIntervalNothingIsDue() {
        start(0);

        tickAfter(10 * WEEK_MS);

        assertThat(checked).isEmpty();
        assertThat(scrubber.progress().overdue()).isFalse();
    }

    @Test
    void anOfflineReplicaHoldsUpNoOtherButKeepsThePassIncomplete() {
        start(WEEK_MS);
        offline = 0;

        scrubber.begin(Long.MAX_VALUE);
        OwnThread.start(threads.remove());

        await().until(() -> checked.size() == 2 && scrubber.deferred().containsValue("offline"));
        nowMs.addAndGet(3 * WEEK_MS);
        await("the next pass").until(() -> {
            scrubber.tick();
            return checked.size() == 4;
        });
        assertThat(scrubber.progress().overdue()).isTrue();
        offline = -1;
        await().until(() -> !scrubber.progress().overdue());
    }

    @Test
    void theRateHoldsAPassBackButNotAStop() {
        start(WEEK_MS);
        scrubber.begin(1);
        OwnThread.start(threads.remove());
        await().until(() -> scrubber.progress().checkedBytes() > 0);

        stop();

        assertThat(checked).isEmpty();
    }

    @Test
    void aDamagedStateCostsOnlyANewPass() throws IOException {
        Files.write(folder.resolve("state"), new byte[100]);
        start(WEEK_MS);

        tickAfter(Scrubber.FIRST_DELAY_MS);

        assertThat(checked).isEqualTo(ALL);
    }

    private void start(long intervalMs) {
        Path file = folder.resolve("state");
        scrubber = new Scrubber(
                new TwoLogs(),
                new Scrubber.Schedule(intervalMs, Long.MAX_VALUE),
                () -> Instant.ofEpochMilli(nowMs.get()),
                ScrubState.read(file, nowMs.get()),
                state -> state.write(file),
                threads::add);
    }

    private void tickAfter(long ms) {
        nowMs.addAndGet(ms);
        scrubber.tick();
        while (!threads.isEmpty()) {
            threads.remove().run();
        }
    }
}
