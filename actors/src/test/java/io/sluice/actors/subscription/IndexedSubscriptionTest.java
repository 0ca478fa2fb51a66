/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import static io.sluice.actors.subscription.LogRig.positions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.Limits;
import io.sluice.actors.subscription.SubscriptionEvent.Gap;
import io.sluice.actors.subscription.SubscriptionEvent.Progress;
import io.sluice.actors.subscription.SubscriptionEvent.Records;
import io.sluice.actors.subscription.SubscriptionException.Code;
import io.sluice.log.batch.BatchBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Subscribers that are looked up by a value, on real partitions. */
class IndexedSubscriptionTest {
    private static final int CROWD = 100;

    @RegisterExtension
    final LogRigs rigs = new LogRigs();

    private final List<ValueFilter> filters =
            LogRig.upTo(CROWD).stream().map(ValueFilter::new).toList();
    private LogRig rig;

    private List<Subscriber> attach(List<ValueFilter> which, SlowReaderPolicy policy) {
        int before = rig.meters.indexed.get();
        List<Subscriber> subscribers = which.stream()
                .map(filter -> rig.subscribe(filter.request(policy)))
                .toList();
        Awaitility.await().untilAsserted(() -> assertThat(rig.meters.indexed).hasValue(before + which.size()));
        return subscribers;
    }

    private Subscriber attachOne(SlowReaderPolicy policy) {
        return attach(List.of(new ValueFilter("mine")), policy).get(0);
    }

    /** One of a crowd, which has not been told about three records of others. */
    private Subscriber idleSubscriber() throws Exception {
        rig = rigs.open(1);
        attach(filters, SlowReaderPolicy.PAUSE);
        Subscriber idle = attachOne(SlowReaderPolicy.PAUSE);
        assertThat(idle.control.advance(positions(0))).isEqualTo(positions(0));
        rig.append(0, "a", "b", "c");
        Awaitility.await().until(() -> idle.control.advance(positions(0)).equals(positions(3)));
        assertThat(idle.control.positions()).isEqualTo(positions(0));
        return idle;
    }

    @Test
    void aFilterIsAskedOnlyAboutRecordsWithItsValue() throws Exception {
        // Given
        rig = rigs.open(1);
        List<Subscriber> subscribers = attach(filters, SlowReaderPolicy.PAUSE);

        // When
        LogRig.upTo(CROWD).forEach(value -> rig.append(0, value, "of nobody"));

        // Then
        for (int i = 0; i < CROWD; i++) {
            assertThat(subscribers.get(i).values(1)).containsExactly("v" + i);
            assertThat(filters.get(i).calls()).hasValue(1);
        }
        assertThat(rig.meters.indexRecords.sum()).isEqualTo(2 * CROWD);
        assertThat(rig.meters.sharedBytes).as("batches that nobody will read").hasValue(0);
        subscribers.forEach(Subscriber::cancel);
        Awaitility.await().untilAsserted(() -> {
            assertThat(rig.partitionMeters.waiters.get()).isZero();
            assertThat(rig.meters.indexBytes).hasValue(0);
        });
    }

    @Test
    void progressUpToTheEndsIsNotDeferred() throws Exception {
        // Given
        Subscriber idle = idleSubscriber();
        rig.append(0, "d");

        // When
        Positions ends = idle.ends();

        // Then
        assertThat(ends).isEqualTo(positions(4));
        assertThat(idle.eventsUpTo(4)).hasOnlyElementsOfType(Progress.class);
    }

    @Test
    void deletedRecordsOfOthersAreNoGapEvenWithANewLeader() throws Exception {
        // Given
        Subscriber idle = idleSubscriber();

        // When
        rig.deleteRecords(0, 3);
        rig.stop(0);
        rig.lead(0);
        long offset = rig.append(0, "mine");

        // Then
        assertThat(idle.eventsUpTo(offset + 1))
                .noneMatch(Gap.class::isInstance)
                .last()
                .isInstanceOf(Records.class);
    }

    @Test
    void aSeekBeyondTheEndIsRefused() throws Exception {
        // Given
        rig = rigs.open(1);
        Subscriber subscriber = attachOne(SlowReaderPolicy.PAUSE);

        // When
        subscriber.control.seek(positions(9));

        // Then
        assertThat(subscriber.failure().code()).isEqualTo(Code.OFFSET_OUT_OF_RANGE);
        assertThatThrownBy(subscriber::ends).hasCauseInstanceOf(SubscriptionException.class);
    }

    @Test
    void eachSlowReaderGetsItsPolicy() throws Exception {
        // Given
        rig = rigs.open(1, LogRig.settings(4_096, 10, Duration.ofMillis(40)), Limits.DEFAULTS);
        Subscriber pausing = attachOne(SlowReaderPolicy.PAUSE);
        Subscriber dropping = attachOne(SlowReaderPolicy.DROP);
        Subscriber closing = attachOne(SlowReaderPolicy.CLOSE);

        // When
        AtomicInteger batches = new AtomicInteger();
        Awaitility.await().until(() -> {
            for (int i = 0; i < 50; i++) {
                rig.append(0, "other", "mine");
                batches.incrementAndGet();
            }
            return rig.meters.indexOverflows.sum() > 0
                    && rig.meters.dropped.sum() > 0
                    && rig.meters.slowClosed.sum() > 0;
        });

        // Then
        assertThat(pausing.values(batches.get())).hasSize(batches.get());
        assertThat(pausing.control.positions()).isEqualTo(positions(2L * batches.get()));
        assertThat(dropping.eventsUpTo(2L * batches.get())).anyMatch(Gap.class::isInstance);
        assertThat(closing.failure().code()).isEqualTo(Code.SLOW_READER);
    }

    @Test
    void anOpenTransactionReachesOnlyThoseWhoReadUncommitted() throws Exception {
        // Given
        rig = rigs.open(1);
        Subscriber uncommitted = rig.subscribe(new SubscriptionRequest(
                List.of(TopicSelection.all(LogRig.TOPIC)),
                LogRig.EARLIEST,
                Isolation.READ_UNCOMMITTED,
                new ValueFilter("mine"),
                SlowReaderPolicy.PAUSE,
                0));
        Awaitility.await().until(() -> rig.meters.indexed.get() == 1);
        Subscriber committed = attachOne(SlowReaderPolicy.PAUSE);

        // When
        LogRig.appendAsCoordinator(
                rig.handle(0),
                BatchBuilder.create().producer(7, (short) 0, 0).transactional().add(1, null, LogRig.bytes("mine")));

        // Then
        assertThat(uncommitted.values(1)).containsExactly("mine");
        assertThat(uncommitted.ends()).isEqualTo(positions(1));
        assertThat(committed.ends()).isEqualTo(positions(0));
        assertThat(committed.isQuiet(50)).isTrue();
    }

    @Test
    void aStartInsideAnOpenTransactionIsConfirmed() throws Exception {
        // Given
        rig = rigs.open(1);
        LogRig.appendAsCoordinator(
                rig.handle(0),
                BatchBuilder.create().producer(7, (short) 0, 0).transactional().add(1, null, LogRig.bytes("open")));
        Subscriber subscriber = rig.subscribe(LogRig.all(StartPosition.resumed(positions(1))));

        // When
        Positions ends = subscriber.ends();

        // Then
        assertThat(ends).isEqualTo(positions(0));
        assertThat(subscriber.next().nextOffset()).isOne();
    }
}
