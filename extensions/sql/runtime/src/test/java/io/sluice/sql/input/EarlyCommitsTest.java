/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Commits come at once for a rare row, and never take most of a busy query's time. */
class EarlyCommitsTest {
    private final EarlyCommits commits = new EarlyCommits();
    private long now = 1_000;

    /** @return the pause before the last of them */
    private long commitSteadily(int count, long cost) {
        long pause = 0;
        for (int i = 0; i < count; i++) {
            commits.noteChanges();
            pause = commits.untilDue(now);
            now += pause;
            commits.requested(now);
            now += cost;
            commits.resumed(now);
        }
        return pause;
    }

    @Test
    void anIdleQueryDoesNotCommit() {
        commitSteadily(1, 5);

        assertThat(commits.untilDue(now + 60_000)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aRowAfterASilenceIsCommittedAtOnce() {
        commitSteadily(1, 5);
        now += 500;
        commits.resumed(now);

        commits.noteChanges();

        assertThat(commits.untilDue(now)).isZero();
    }

    @Test
    void cheapCommitsKeepTheShortestPause() {
        assertThat(commitSteadily(100, 2)).isEqualTo(EarlyCommits.PAUSE_MS_MIN);
    }

    @Test
    void costlyCommitsBecomeRare() {
        assertThat(commitSteadily(100, 150)).isEqualTo(150 * EarlyCommits.PAUSE_PER_COST);
    }

    @Test
    void aFailoverIsForgottenAfterAFewCommits() {
        commitSteadily(1, 30_000);

        assertThat(commitSteadily(20, 2)).isEqualTo(EarlyCommits.PAUSE_MS_MIN);
    }
}
