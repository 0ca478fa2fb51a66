/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.Enroller;
import io.sluice.actors.partition.Enroller.Verdict;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionNumber;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionRequest.Add;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.actors.transaction.TransactionResponse.Added;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchingEnrollerTest {
    private static final Enrolment ADD = new Enrolment("a", 1, (short) 0, Enrolment.Mode.ADD);
    private static final Enrolment VERIFY = new Enrolment("b", 2, (short) 0, Enrolment.Mode.VERIFY);

    private final Deque<Runnable> flushes = new ArrayDeque<>();
    private final List<Add> requests = new ArrayList<>();
    private final List<Verdict> verdicts = new ArrayList<>();
    private Added response = new Added(ErrorCode.NONE, 3, 4, false, Set.of());
    private final TransactionAccess coordinators = new TransactionAccess() {
        @Override
        @SuppressWarnings("unchecked")
        public <R extends TransactionResponse> CompletableFuture<R> ask(TransactionRequest<R> request, int timeoutMs) {
            requests.add((Add) request);
            return CompletableFuture.completedFuture((R) response);
        }
    };
    private Enroller enroller = new BatchingEnroller(coordinators, true, flushes::add);

    /** Each in a topic of its own, with the longest name. */
    private static TopicPartition partition(int number) {
        return new TopicPartition(new UUID(0, number), "t".repeat(249), 0);
    }

    private void enrol(Enrolment enrolment, int partitions) {
        IntStream.range(0, partitions).forEach(number -> enroller.enrol(enrolment, partition(number), verdicts::add));
    }

    @Test
    void thePartitionsOfATransactionShareRequestsThatFitIntoAMessage() {
        enrol(ADD, BatchingEnroller.PARTITIONS_PER_REQUEST + 1);
        enrol(VERIFY, 100);

        flushes.remove().run();

        assertThat(flushes).isEmpty();
        assertThat(requests)
                .extracting(
                        add -> add.transactionalId() + " " + add.partitions().size() + " " + add.verifyOnly())
                .containsExactlyInAnyOrder("a 500 false", "a 1 false", "b 100 true");
        int limit = BrokerSettings.defaults().intValue("sluice.transaction.relay.message.max.bytes");
        assertThat(requests).allMatch(add -> TransactionMessages.encode(add).length + Short.MAX_VALUE < limit);
        assertThat(verdicts).hasSize(601).containsOnly(Verdict.enrolled(new TransactionNumber(3, 4)));
    }

    @Test
    void onlyTheMissingPartitionIsRefused() {
        response = new Added(ErrorCode.NONE, 3, 4, false, Set.of(partition(1)));
        enrol(VERIFY, 2);

        flushes.remove().run();

        assertThat(verdicts)
                .extracting(Verdict::error)
                .containsExactly(ErrorCode.NONE, ErrorCode.TRANSACTION_ABORTABLE);
    }

    @Test
    void aTimeoutBecomesAnErrorThatClientsRetry() {
        response = new Added(ErrorCode.REQUEST_TIMED_OUT, -1, -1, false, Set.of());
        enrol(ADD, 1);

        flushes.remove().run();

        assertThat(verdicts).containsExactly(Verdict.refused(ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }

    @Test
    void withoutVerificationOnlyAdditionsReachTheCoordinator() {
        enroller = new BatchingEnroller(coordinators, false, Runnable::run);

        enrol(VERIFY, 1);
        enrol(ADD, 1);

        assertThat(requests).extracting(Add::transactionalId).containsExactly("a");
        assertThat(verdicts.get(0).transaction().isBefore(new TransactionNumber(0, 0)))
                .isTrue();
    }
}
