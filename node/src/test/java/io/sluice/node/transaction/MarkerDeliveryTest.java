/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.transaction.MarkerSender;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarkerDeliveryTest {
    private static final UUID ORDERS = new UUID(1, 1);

    private record Attempt(int broker, TransactionMarker marker, CompletableFuture<ErrorCode> answer) {}

    private record Timer(long delayMs, Runnable task) {}

    private final Leaderships leaderships = new Leaderships();
    private final Deque<Attempt> attempts = new ArrayDeque<>();
    private final Deque<Timer> timers = new ArrayDeque<>();
    private final Deque<CompletableFuture<Boolean>> catchUps = new ArrayDeque<>();
    private final List<String> results = new ArrayList<>();
    private ClusterImage image = imageWithOrders(ORDERS);
    private boolean cancelled;
    private final MarkerDelivery delivery = new MarkerDelivery(
            leaderships,
            this::attempt,
            new DeletionCheck(() -> image, this::catchUp),
            (delayMs, task) -> timers.add(new Timer(delayMs, task)));

    private static ClusterImage imageWithOrders(UUID id) {
        return ClusterImage.EMPTY.with(
                List.of(new MetadataRecord.TopicCreated(
                        id, "orders", false, List.of(new MetadataImage.PartitionInfo(0, 0, List.of(1))), Map.of())),
                1);
    }

    private CompletionStage<ErrorCode> attempt(int broker, TransactionMarker marker, int timeoutMs) {
        attempts.add(new Attempt(broker, marker, new CompletableFuture<>()));
        return attempts.getLast().answer();
    }

    private CompletionStage<Boolean> catchUp() {
        catchUps.add(new CompletableFuture<>());
        return catchUps.getLast();
    }

    private void send(int partition) {
        TransactionMarker marker = new TransactionMarker(
                new TopicPartition(ORDERS, "orders", partition), -1, 7, (short) 1, true, (short) 2, 3, 4);
        delivery.send(List.of(marker), new MarkerSender.Receipt() {
            @Override
            public void done(TopicPartition written, ErrorCode result) {
                results.add(written + " " + result);
            }

            @Override
            public boolean isCancelled() {
                return cancelled;
            }
        });
    }

    private void answer(ErrorCode error) {
        attempts.remove().answer().complete(error);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "INVALID_PRODUCER_EPOCH", "TRANSACTION_COORDINATOR_FENCED"})
    void aFinalAnswerIsReported(ErrorCode error) {
        leaderships.led(ORDERS, 0, 2, 5);
        send(0);

        answer(error);

        assertThat(results).containsExactly("orders-0 " + error);
        assertThat(timers).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "REQUEST_TIMED_OUT",
                "NOT_LEADER_OR_FOLLOWER",
                "NOT_ENOUGH_REPLICAS",
                "KAFKA_STORAGE_ERROR",
                "UNKNOWN_TOPIC_ID"
            })
    void otherAnswersAreRetriedWithABoundedBackoff(ErrorCode error) {
        leaderships.led(ORDERS, 0, 2, 5);
        send(0);
        List<Long> delays = new ArrayList<>();

        for (int i = 0; i < 7; i++) {
            answer(error);
            delays.add(timers.element().delayMs());
            timers.remove().task().run();
        }
        answer(ErrorCode.NONE);

        assertThat(delays).containsExactly(50L, 100L, 200L, 400L, 800L, 1_000L, 1_000L);
        assertThat(results).containsExactly("orders-0 NONE");
        assertThat(delivery.retries().sum()).isEqualTo(7);
    }

    @Test
    void aNewLeaderGetsEachWaitingMarkerOnceAndWithoutDelay() {
        send(0);
        send(0);

        leaderships.led(ORDERS, 0, 3, 6);

        assertThat(timers).extracting(Timer::delayMs).containsExactly(50L, 0L);
        timers.forEach(timer -> timer.task().run());
        assertThat(attempts)
                .hasSize(2)
                .allMatch(one -> one.broker() == 3 && one.marker().leaderEpoch() == 6);
    }

    @Test
    void aLeaderChangeDuringAnAttemptIsNotMissed() {
        leaderships.led(ORDERS, 0, 2, 5);
        send(0);
        leaderships.led(ORDERS, 0, 3, 6);

        answer(ErrorCode.NOT_LEADER_OR_FOLLOWER);

        assertThat(timers).extracting(Timer::delayMs).containsExactly(0L);
    }

    @Test
    void aPartitionThatDoesNotAnswerDelaysNoOtherOnItsNode() {
        leaderships.led(ORDERS, 0, 2, 5);
        leaderships.led(ORDERS, 1, 2, 5);
        send(0);
        send(1);

        attempts.getLast().answer().complete(ErrorCode.NONE);

        assertThat(results).containsExactly("orders-1 NONE");
    }

    @Test
    void theMarkersOfAStoppedCoordinatorAreDropped() {
        send(0);
        cancelled = true;

        timers.remove().task().run();

        assertThat(timers).isEmpty();
        assertThat(results).isEmpty();
    }

    @Test
    void aDeletedTopicIsCheckedOnceAndItsSuccessorGetsNoMarker() {
        UUID successor = new UUID(2, 2);
        image = imageWithOrders(successor);
        leaderships.led(successor, 0, 2, 5);
        send(0);
        send(1);

        catchUps.remove().complete(true);

        assertThat(results).containsExactlyInAnyOrder("orders-0 UNKNOWN_TOPIC_ID", "orders-1 UNKNOWN_TOPIC_ID");
        assertThat(attempts).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTopicThatIsMissingFromStaleMetadataIsNotDeleted(boolean controllerAnswers) {
        image = ClusterImage.EMPTY;
        send(0);

        image = controllerAnswers ? imageWithOrders(ORDERS) : image;
        catchUps.remove().complete(controllerAnswers);

        assertThat(results).isEmpty();
        assertThat(timers).hasSize(1);
    }
}
