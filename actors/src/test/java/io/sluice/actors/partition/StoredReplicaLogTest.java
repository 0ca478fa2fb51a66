/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.segment.LogContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower's log takes what its leader sends. */
class StoredReplicaLogTest {
    @Test
    void aNewReplicaJoinsALogThatStartsInsideABatch(@TempDir Path folder) throws IOException {
        // Given a leader that has deleted the first of two records in a batch
        PartitionStore store = FilePartitionStore.opener(LogContext.of(new NioLogFiles(), InstantSource.system()))
                .open(folder, LogConfig.DEFAULTS);
        StoredReplicaLog log = new StoredReplicaLog(store, null);
        log.restartAt(1);
        ByteBuffer batch =
                BatchBuilder.create().add(0, null, null).add(0, null, null).build();
        BatchHeader.stampPlace(batch, 0, 0, 1);

        // When
        AppendResult result = log.prepareFetched(batch);
        store.write();

        // Then
        assertThat(result).isInstanceOf(AppendResult.Appended.class);
        assertThat(log.endOffset()).isEqualTo(2);
        store.close();
    }
}
