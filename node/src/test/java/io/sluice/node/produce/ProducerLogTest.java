/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendOrigin;
import io.sluice.log.LogConfig;
import io.sluice.log.OffsetJumps;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.Decompressor;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.node.produce.ProducerLog.Header;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProducerLogTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aBatchIsFoundBeforeTheJumpOfARestore(int restores, @TempDir Path folder) throws IOException {
        Header old = new Header(0, 0, 1);
        Header last = new Header(1, OffsetJumps.target(1, restores), 1);
        try (PartitionLog log = PartitionLog.open(
                LogContext.of(new NioLogFiles(), InstantSource.system()), folder, LogConfig.DEFAULTS)) {
            for (Header header : List.of(old, last)) {
                BatchBuilder batch = BatchBuilder.create()
                        .baseOffset(header.baseOffset())
                        .leaderEpoch(0)
                        .producer(7, (short) 0, header.sequence());
                log.prepare(batch.add(1, null, null).build(), AppendOrigin.REPLICATION, -1);
                log.write();
            }
            log.advanceHighWatermark(Long.MAX_VALUE);

            List<Header> found = new ProducerLog(log.view(), 7, last, new Decompressor(1 << 20)).covering(0, 1);

            assertThat(found).containsExactly(old, last);
        }
    }
}
