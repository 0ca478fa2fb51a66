/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.LogConfig;
import io.sluice.log.batch.BatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Appends at a real leader. The test gives the verdicts. */
class ValidationGateTest {
    private final PartitionRig rig = new PartitionRig();
    private final BlockingQueue<CompletableFuture<Rejected>> verdicts = new LinkedBlockingQueue<>();
    private ActorRef<PartitionCommand> replica;
    private PartitionHandle leader;
    private CompletableFuture<AppendResult> waiting;
    private CompletableFuture<Rejected> verdict;

    @BeforeEach
    void anAppendWaits() throws Exception {
        rig.validator = batches -> {
            CompletableFuture<Rejected> next = new CompletableFuture<>();
            verdicts.add(next);
            return next;
        };
        replica = rig.spawn(0);
        leader = rig.awaitLead();
        waiting = append(1, AppendOrigin.CLIENT);
        verdict = PartitionRig.next(verdicts);
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void othersPassItButItsOwnProducerDoesNotEvenWhenValidationEnds() throws Exception {
        AppendResult coordinator = append(1, AppendOrigin.COORDINATOR).get();
        rig.validator = null;
        replica.tell(new PartitionCommand.Configure(LogConfig.DEFAULTS));
        CompletableFuture<AppendResult> own = append(1, AppendOrigin.CLIENT);
        AppendResult other = append(2, AppendOrigin.CLIENT).get();

        verdict.complete(null);

        assertThat(List.of(coordinator, other, waiting.get(), own.get()))
                .extracting(result -> ((AppendResult.Appended) result).baseOffset())
                .containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void aValidatorThatFailsCostsOnlyItsAppend() throws Exception {
        verdict.completeExceptionally(new IllegalStateException("broken"));

        assertThat(((Rejected) waiting.get()).message()).contains("broken");
        assertThat(append(1, AppendOrigin.COORDINATOR).get()).isInstanceOf(AppendResult.Appended.class);
    }

    @Test
    void itsBufferOutlivesTheLeaderWhileTheValidatorReadsIt() throws Exception {
        replica.tell(PartitionCommand.Stop.INSTANCE);
        PartitionRig.next(rig.stopped);
        assertThat(waiting).isNotDone();

        verdict.complete(null);

        assertThat(waiting.get()).isEqualTo(ReadablePartition.NOT_LEADER);
    }

    private CompletableFuture<AppendResult> append(long producerId, AppendOrigin origin) {
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        ByteBuffer batch = BatchBuilder.create()
                .producer(producerId, (short) 0, 0)
                .add(0, null, null)
                .build();
        leader.append(batch, origin, (short) 1, 1_000, result::complete);
        return result;
    }
}
