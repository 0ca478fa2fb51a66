/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.sluice.cluster.system.TicklessScheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;

class PeriodicTasksTest {
    /** Without a delay, the scheduler would run the task on the caller's thread, again and again. */
    @Test
    void aTaskWithAnIntervalOfZeroWaitsForTheTimer() {
        Config config = ConfigFactory.parseString("akka.scheduler.tick-duration = 2ms");
        List<Thread> runs = new CopyOnWriteArrayList<>();
        Runnable task = () -> runs.add(Thread.currentThread());
        try (TicklessScheduler scheduler = new TicklessScheduler(config, null, Thread::new)) {
            var timer = PeriodicTasks.repeat(
                    scheduler, ExecutionContext.fromExecutor(Runnable::run), Duration.ZERO, List.of(task));

            await().until(() -> runs.size() >= 3);
            timer.cancel();
            assertThat(runs).doesNotContain(Thread.currentThread());
        }
    }
}
