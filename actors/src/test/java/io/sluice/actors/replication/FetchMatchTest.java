/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.FilePartitionStore;
import io.sluice.actors.partition.PartitionStore;
import io.sluice.actors.partition.StoredReplicaLog;
import io.sluice.actors.tier.simulation.SimulatedDisk;
import io.sluice.log.AppendOrigin;
import io.sluice.log.LogConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.segment.LogContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class FetchMatchTest {
    @Test
    void aLeaderThatCopiedACompactedLogDoesNotRestartItsFollowers() throws IOException {
        InstantSource clock = InstantSource.system();
        PartitionStore store = FilePartitionStore.opener(LogContext.of(new SimulatedDisk(clock), clock))
                .open(Path.of("log"), LogConfig.DEFAULTS);
        ByteBuffer batch = BatchBuilder.create().add(1, null, new byte[1]).build();
        BatchHeader.stampPlace(batch, 0, 3, 2);
        store.prepare(batch, AppendOrigin.REPLICATION, -1);
        store.write();
        store.beginEpoch(5);
        ReplicaLog log = new StoredReplicaLog(store, null);

        assertThat(FetchMatch.mismatch(log, fetchAfterEpoch(2))).isNull();
        assertThat(FetchMatch.mismatch(log, fetchAfterEpoch(1))).isInstanceOf(ReplicaMessage.Restart.class);
    }

    private static ReplicaMessage.Fetch fetchAfterEpoch(int lastEpoch) {
        return new ReplicaMessage.Fetch(5, 1, 1, -1, 4, lastEpoch, false, false, 0);
    }
}
