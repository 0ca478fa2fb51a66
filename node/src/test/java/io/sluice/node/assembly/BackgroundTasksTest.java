/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.testing.LogLines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackgroundTasksTest {
    private final LogLines log = new LogLines(BackgroundTasks.class.getName());

    @AfterEach
    void closeLog() {
        log.close();
    }

    @Test
    void aTaskThatHangsCostsTheLimitAndOneLine() {
        BackgroundTasks tasks = new BackgroundTasks(neverRuns -> {});
        tasks.execute(() -> {});

        tasks.awaitIdle(Duration.ofMillis(1));

        assertThat(log.containing("1 tasks still run")).hasSize(1);
    }

    @Test
    void aTaskThatFailsOrIsRefusedIsNotWaitedFor() {
        List<Runnable> queue = new ArrayList<>();
        BackgroundTasks tasks = new BackgroundTasks(task -> {
            if (!queue.isEmpty()) {
                throw new RejectedExecutionException();
            }
            queue.add(task);
        });
        tasks.execute(() -> {
            throw new IllegalStateException();
        });
        assertThatThrownBy(() -> tasks.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        assertThatThrownBy(queue.get(0)::run).isInstanceOf(IllegalStateException.class);

        tasks.awaitIdle(Duration.ZERO);

        assertThat(log.containing("still run")).isEmpty();
    }
}
