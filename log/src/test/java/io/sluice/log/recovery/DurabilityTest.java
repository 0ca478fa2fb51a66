/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.AppendOrigin;
import io.sluice.log.LogModel;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.file.FaultyLogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a log counts its records as forced, and what it does if the disk fails. */
class DurabilityTest {
    private static final Path FOLDER = Path.of("/data/t/0");
    private static final String FORCE = "force " + SegmentFiles.log(0);

    private final FaultyLogFiles files = new FaultyLogFiles(new MemoryFiles(), 1);
    private final List<Runnable> background = new ArrayList<>();
    private final List<String> operations = new ArrayList<>();
    private long nowMs = LogModel.NOW_MS;

    @ParameterizedTest
    @ValueSource(strings = {"force", "truncate", "restart"})
    void aFailedForceOrCutStopsTheLog(String action) throws IOException {
        PartitionLog log = withTwoRecords(new TestConfig());
        files.failOn(operation -> operation.endsWith(".log"));

        assertThatThrownBy(() -> {
                    switch (action) {
                        case "force" -> log.force();
                        case "truncate" -> log.truncateTo(1);
                        default -> log.restartAt(10, 1);
                    }
                })
                .hasMessageContaining("Input/output error");

        files.failOn(operation -> false);
        assertThatThrownBy(() -> append(log)).hasMessageContaining("must be reopened");
        log.close();
        assertThat(files.readWhole(FOLDER.resolve("clean-stop"))).isNull();
    }

    @Test
    void aForceThatWasPlannedBeforeATruncationDoesNotCoverLaterRecords() throws IOException {
        PartitionLog log = withTwoRecords(new TestConfig());
        log.maintain();
        log.truncateTo(1);
        background.forEach(Runnable::run);
        append(log);
        files.failOn(operation -> !operations.add(operation));

        log.force();

        assertThat(operations).contains(FORCE);
    }

    @Test
    void flushMessagesForcesInTheBackground() throws IOException {
        PartitionLog log = withTwoRecords(new TestConfig().flushMessages(2));
        assertThat(log.forcing().forcedOffset()).isZero();

        background.forEach(Runnable::run);

        assertThat(log.forcing().forcedOffset()).isEqualTo(2);
    }

    private PartitionLog withTwoRecords(TestConfig config) throws IOException {
        LogContext context =
                LogContext.of(files, () -> Instant.ofEpochMilli(nowMs), background::add, LogLimits.DEFAULTS);
        PartitionLog log = PartitionLog.open(context, FOLDER, config.build());
        append(log);
        append(log);
        return log;
    }

    private void append(PartitionLog log) throws IOException {
        log.prepare(BatchBuilder.create().add(nowMs, null, new byte[1]).build(), AppendOrigin.CLIENT, 1);
        log.write();
    }
}
