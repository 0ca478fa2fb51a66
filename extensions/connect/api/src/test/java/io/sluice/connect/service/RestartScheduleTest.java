/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.connect.service.RestartSchedule.Job;
import io.sluice.http.route.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestartScheduleTest {
    private static final Job TASK = new Job("shop", 0);

    private final RestartSchedule schedule = new RestartSchedule(10_000);
    private long nowMs;

    /** The task fails now; returns the seconds until its restart. */
    private long fail() {
        long failedAtMs = nowMs;
        while (schedule.due(Set.of(TASK), nowMs).isEmpty()) {
            nowMs += 1_000;
        }
        return (nowMs - failedAtMs) / 1_000;
    }

    private void run(long seconds) {
        for (long i = 0; i < seconds; i++) {
            nowMs += 1_000;
            assertThat(schedule.due(Set.of(), nowMs)).isEmpty();
        }
    }

    @Test
    void theDelayDoublesUpToTenMinutesAndAShortRunDoesNotResetIt() {
        List<Long> delays = new ArrayList<>();

        for (int i = 0; i < 9; i++) {
            delays.add(fail());
            run(30);
        }

        assertThat(delays).containsExactly(10L, 20L, 40L, 80L, 160L, 320L, 600L, 600L, 600L);
    }

    @Test
    void tenHealthyMinutesResetTheDelay() {
        fail();
        fail();

        run(600);

        assertThat(fail()).isEqualTo(10);
    }

    @Test
    void aNewConnectorWithAnOldNameBeginsAnew() {
        fail();

        schedule.retain(Set.of("other"));

        assertThat(fail()).isEqualTo(10);
    }

    @Test
    void theDelayOfASinkThatWaitsForItsTableDoesNotGrow() throws IOException {
        Set<Job> waiting = TaskRestarter.waiting(Json.MAPPER.readTree("""
                {"shop": {"status": {"tasks": [
                    {"id": 0, "trace": "Caused by: io.sluice.connectors.TableProblem: The column is missing"},
                    {"id": 1, "trace": "Caused by: java.io.IOException"}]}}}"""));
        List<Long> restarts = new ArrayList<>();

        for (long second = 0; second < 40; second++) {
            schedule.keepFirstDelay(waiting);
            if (!schedule.due(waiting, second * 1_000).isEmpty()) {
                restarts.add(second);
            }
        }

        assertThat(waiting).containsExactly(TASK);
        assertThat(restarts).containsExactly(10L, 21L, 32L);
    }

    @Test
    void aNodeLooksOnlyAtFailuresOfItsOwnWorker() throws IOException {
        String status = """
                {"shop": {"status": {"connector": {"state": "FAILED", "worker_id": "a:1"}, "tasks": [
                    {"id": 0, "state": "FAILED", "worker_id": "b:1"},
                    {"id": 1, "state": "RUNNING", "worker_id": "a:1"},
                    {"id": 2, "state": "FAILED", "worker_id": "a:1"}]}}}""";

        assertThat(TaskRestarter.failed(Json.MAPPER.readTree(status), "a:1"))
                .containsExactlyInAnyOrder(new Job("shop", Job.CONNECTOR), new Job("shop", 2));
    }
}
