/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static io.sluice.log.OffsetJumps.SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendOrigin;
import io.sluice.log.LogConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.segment.LogContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitialJumpTest {
    private PartitionStore store;
    private InitialJump jump;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        store = FilePartitionStore.opener(LogContext.of(new NioLogFiles(), InstantSource.system()))
                .open(folder, LogConfig.DEFAULTS);
        jump = new InitialJump(store, SIZE, InstantSource.system());
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void aNewLeaderCompletesHalfAJumpOnce() throws IOException {
        // Given
        jump.writeIfDue(1);
        store.truncateTo(1);
        assertThat(store.view().logEndOffset()).isEqualTo(1);

        // When
        jump.writeIfDue(2);
        jump.writeIfDue(2);

        // Then
        assertThat(store.view().logStartOffset()).isZero();
        assertThat(store.view().logEndOffset()).isEqualTo(SIZE);
        assertThat(store.view().sizeBytes()).isEqualTo(2L * BatchHeader.SIZE);
    }

    @Test
    void aLogWithARecordStaysAsItIs() throws IOException {
        // Given
        store.prepare(BatchBuilder.create().add(1, null, new byte[1]).build(), AppendOrigin.CLIENT, 1);
        store.write();

        // When
        jump.writeIfDue(1);

        // Then
        assertThat(store.view().logEndOffset()).isEqualTo(1);
    }
}
