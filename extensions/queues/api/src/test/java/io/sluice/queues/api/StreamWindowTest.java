/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.log.batch.Record;
import io.sluice.queues.worker.Ack;
import io.sluice.queues.worker.Deliveries;
import io.sluice.queues.worker.Timers;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamWindowTest implements Timers {
    private static final PartitionName JOBS = new PartitionName("jobs", 0);

    private final StreamWindow window = new StreamWindow(2, this);
    private long nowMs;
    private Runnable expire;

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public Runnable after(long ms, Runnable task) {
        long dueMs = nowMs + ms;
        expire = () -> {
            nowMs = dueMs;
            task.run();
        };
        return () -> expire = null;
    }

    @Override
    public void execute(Runnable task) {
        task.run();
    }

    private void deliver(long offset, int count) {
        window.delivered(new Deliveries(
                JOBS, 1000, List.of(new Record(offset, 0, null, ByteBuffer.allocate(1), List.of())), List.of(count)));
    }

    private Runnable acknowledgeFirst(Acknowledgement.Type outcome) {
        return window.acknowledging(new Ack(JOBS, List.of(new Acknowledgement(0, 0, outcome))));
    }

    @Test
    void anExpiredLockMakesRoomButARenewedOneDoesNot() {
        deliver(0, 1);
        deliver(1, 1);
        var room = window.room();
        nowMs = 500;
        acknowledgeFirst(Acknowledgement.Type.RENEW).run();
        assertThat(room).isNotDone();

        expire.run();

        assertThat(nowMs).isEqualTo(1000);
        assertThat(room).isCompletedWithValue(1);
    }

    @Test
    void aStalledStreamForgetsItsExpiredRecords() {
        deliver(0, 1);
        deliver(1, 1);

        expire.run();

        assertThat(window.heldRecords()).isZero();
    }

    @Test
    void aRecordThatReturnsBeforeItsReleaseIsConfirmedStillCounts() {
        deliver(0, 1);
        Runnable confirm = acknowledgeFirst(Acknowledgement.Type.RELEASE);
        deliver(0, 2);

        confirm.run();

        assertThat(window.room()).isCompletedWithValue(1);
    }
}
