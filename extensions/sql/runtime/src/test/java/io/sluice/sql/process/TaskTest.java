/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.process;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TaskTest {
    @Test
    void workIsRepeatedAfterItHasFailed() {
        AtomicInteger turns = new AtomicInteger();
        Task task = new Task("test", Duration.ZERO, () -> {
            switch (turns.incrementAndGet()) {
                case 1 -> throw new IllegalStateException("planted");
                case 2 -> throw new StackOverflowError("planted");
                default -> Thread.currentThread().interrupt();
            }
        });

        task.start();

        await().until(() -> turns.get() == 3);
    }
}
