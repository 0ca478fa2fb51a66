/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.subscription.engine.StoredBatches;
import io.sluice.log.AppendOrigin;
import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IntactBatchesTest {
    private static final int BATCHES = 3;

    /** Readers do not use the leader epoch. */
    private static final int EPOCH_AT = 12;

    @Test
    void noChangedBitIsDeliveredOrSkipped(@TempDir Path folder) throws IOException {
        LogContext logs = LogContext.of(new NioLogFiles(), InstantSource.system(), Runnable::run, LogLimits.DEFAULTS);
        PartitionLog log = PartitionLog.open(logs, folder.resolve("0"), LogConfig.DEFAULTS);
        for (int i = 0; i < BATCHES; i++) {
            log.prepare(batch(), AppendOrigin.CLIENT, 1);
        }
        log.write();
        Path file = folder.resolve("0/00000000000000000000.log");
        byte[] good = Files.readAllBytes(file);
        int size = good.length / BATCHES;

        for (int bit = 0; bit < good.length * Byte.SIZE; bit++) {
            int at = bit / Byte.SIZE;
            if (at % size >= EPOCH_AT && at % size < EPOCH_AT + Integer.BYTES) {
                continue;
            }
            byte[] bad = good.clone();
            bad[at] ^= (byte) (1 << (bit % Byte.SIZE));
            Files.write(file, bad, StandardOpenOption.WRITE);
            int before = at / size;

            assertThatThrownBy(() -> read(log.view(), 2L * before), "bit %d", bit)
                    .isInstanceOf(LogCorruptException.class);
            if (before > 0) {
                assertThat(read(log.view(), 0)).as("bit %d", bit).isEqualTo(ByteBuffer.wrap(good, 0, before * size));
            }
        }
        log.close();
    }

    @Test
    void batchesOfAnotherNodeEndBeforeAWrongCrc() {
        ByteBuffer two = ByteBuffer.allocate(2 * batch().remaining())
                .put(batch())
                .put(batch())
                .flip();
        two.put(two.limit() - 2, (byte) 1);

        assertThat(IntactBatches.copy(two)).isEqualTo(batch());
    }

    private static ByteBuffer batch() {
        return BatchBuilder.create()
                .add(1, null, new byte[1])
                .add(1, null, new byte[1])
                .build();
    }

    private static ByteBuffer read(LogView view, long offset) throws IOException {
        return StoredBatches.read(view, offset, 1 << 20, LogView.Bound.LOG_END).bytes();
    }
}
