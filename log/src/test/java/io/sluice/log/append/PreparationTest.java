/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogModel;
import io.sluice.log.LogView.Bound;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.Compression;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a topic's settings do to the batches of a request. */
class PreparationTest {
    @ParameterizedTest
    @ValueSource(ints = {200, 400})
    void aFollowerCopiesMoreThanFitsIntoASegment(int segmentBytes) throws IOException {
        PartitionLog log = open(new TestConfig().segmentBytes(segmentBytes));

        AppendResult result = log.prepare(twoBatches(), AppendOrigin.REPLICATION, -1);
        log.write();

        assertThat(result).isInstanceOf(AppendResult.Appended.class);
        assertThat(LogModel.readAll(log.view(), 0, Bound.LOG_END, 1_000)).isEqualTo(LogModel.read(twoBatches()));
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 400})
    void aClientMayNotSendMoreThanFitsIntoASegment(int segmentBytes) throws IOException {
        PartitionLog log = open(new TestConfig().segmentBytes(segmentBytes));

        assertRejected(log.prepare(twoBatches(), AppendOrigin.CLIENT, 1), ErrorCode.RECORD_LIST_TOO_LARGE);
    }

    @Test
    void aRecompressedBatchStaysInItsTransaction() throws IOException {
        PartitionLog log = open(new TestConfig().compression(Compression.GZIP));

        log.prepareEnrolled(batch(0).producer(7, (short) 0, 0).transactional().build(), 1);
        log.write();
        log.advanceHighWatermark(1);

        assertThat(log.view().highWatermark()).isEqualTo(1);
        assertThat(log.view().lastStableOffset()).isZero();
    }

    @Test
    void aBatchThatRecompressionMakesTooLargeIsRefused() throws IOException {
        ByteBuffer small = batch(0).compression(Compression.GZIP).build();
        PartitionLog log = open(new TestConfig().compression(Compression.NONE).maxMessageBytes(small.remaining()));

        assertRejected(log.prepare(small, AppendOrigin.CLIENT, 1), ErrorCode.MESSAGE_TOO_LARGE);
    }

    private static PartitionLog open(TestConfig config) throws IOException {
        LogContext context = LogContext.of(new MemoryFiles(), () -> Instant.ofEpochMilli(LogModel.NOW_MS));
        return PartitionLog.open(context, Path.of("/data/t/0"), config.build());
    }

    private static BatchBuilder batch(long offset) {
        return BatchBuilder.create().baseOffset(offset).leaderEpoch(1).add(LogModel.NOW_MS, null, new byte[200]);
    }

    private static ByteBuffer twoBatches() {
        return ByteBuffer.allocate(1_000)
                .put(batch(0).build())
                .put(batch(1).build())
                .flip();
    }

    private static void assertRejected(AppendResult result, ErrorCode error) {
        assertThat(result).isInstanceOf(AppendResult.Rejected.class);
        assertThat(((AppendResult.Rejected) result).error()).isEqualTo(error);
    }
}
