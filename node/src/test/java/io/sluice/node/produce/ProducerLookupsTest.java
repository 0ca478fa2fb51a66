/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import static io.sluice.testing.Stubs.stub;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.sharding.FakeLeader;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.log.producer.BatchMetadata;
import io.sluice.node.produce.ProducerLookup.Result;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ProducerLookupsTest {
    private static final long PRODUCER = 7;

    private static Result lookUp(PartitionHandle leader) {
        return new ProducerLookups(Runnable::run, 1 << 20, new SimpleMeterRegistry())
                .answer(leader, new ProducerLookup(ProducerLookup.Kind.REPEATS, PRODUCER, true, 1, List.of()))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aLeaderThatHasResignedDoesNotCallAProducerNew() {
        PartitionHandle resigned = new FakeLeader(new UUID(1, 1), 0) {
            @Override
            public boolean isClosed() {
                return true;
            }
        };

        assertThat(lookUp(resigned).failure().error()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aRecordAtTheHighWatermarkDoesNotCountAsWritten() {
        PartitionHandle leader = new FakeLeader(new UUID(1, 1), 0) {
            @Override
            public void describeProducers(Consumer<List<ProducerInfo>> reply) {
                reply.accept(List.of(new ProducerInfo(PRODUCER, 0, new BatchMetadata(0, 0, 10, 1), 1, -1, -1)));
            }

            @Override
            public LogView view() {
                return stub(LogView.class, Map.of("highWatermark", 10L));
            }
        };

        assertThat(lookUp(leader).failure()).hasMessageContaining("have not reached enough replicas");
    }
}
