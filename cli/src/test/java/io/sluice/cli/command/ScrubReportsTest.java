/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.scrub.ScrubReport;
import io.sluice.scrub.ScrubReport.Progress;
import io.sluice.scrub.ScrubReport.Range;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ScrubReportsTest {
    private static final Progress DONE = new Progress(false, 100L, 1, 1, 0, 200L, 0, false);
    private static final ScrubReport CLEAN = new ScrubReport(1, DONE, List.of(), 0, 0, List.of(), List.of());

    @Test
    void anEarlierCheckDoesNotCountForARequest() {
        ScrubReports reports = new ScrubReports(List.of(CLEAN), List.of());

        assertThat(reports.since(Map.of(1, 100L)).isComplete()).isTrue();
        assertThat(reports.since(Map.of(1, 300L)).missing()).containsExactly(1);
        assertThat(reports.since(Map.of()).isHealthy()).isFalse();
    }

    @Test
    void onlyANodeThatHasStartedIsWaitedFor() {
        ScrubReports reports = new ScrubReports(List.of(CLEAN), List.of(2));

        assertThat(reports.isWaiting(Set.of(1))).isFalse();
        assertThat(reports.isWaiting(Set.of(1, 2))).isTrue();
    }

    @Test
    void aRepairIsWaitedForUnlessAllItsSourcesAreAway() {
        Range range = new Range("orders", 0, 5, 9, Range.WAITING, "", List.of("node 2", "node 3"), null);
        List<ScrubReport> nodes = List.of(new ScrubReport(1, DONE, List.of(), 1, 0, List.of(range), List.of()));

        assertThat(new ScrubReports(nodes, List.of(3)).isWaiting(Set.of(1, 2))).isTrue();
        assertThat(new ScrubReports(nodes, List.of(2, 3)).isWaiting(Set.of(1))).isFalse();
    }

    @Test
    void aHiddenTopicIsStillTrouble() {
        Range range = new Range("secret", 0, 5, 9, Range.NO_GOOD_COPY, "secret/0.log", List.of(), null);
        var offline = new ScrubReport.Unchecked("secret", 1, "secret/0.log");
        ScrubReport report = new ScrubReport(1, DONE, List.of(offline), 3, 0, List.of(range), List.of(range));

        ScrubReports reports = new ScrubReports(List.of(report.showing(topic -> false)), List.of());

        assertThat(reports.isHealthy()).isFalse();
        assertThat(reports.toString()).doesNotContain("secret");
        assertThat(reports.damageLines(10))
                .containsExactly(
                        "a topic that you may not describe on node 1, offsets 5-9: no good copy",
                        "and 2 more damaged ranges");
    }
}
