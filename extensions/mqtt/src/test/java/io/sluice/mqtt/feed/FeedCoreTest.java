/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import static io.sluice.mqtt.feed.Samples.A;
import static io.sluice.mqtt.feed.Samples.B;
import static io.sluice.mqtt.feed.Samples.filters;
import static io.sluice.mqtt.feed.Samples.message;
import static io.sluice.mqtt.feed.Samples.routing;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Checkpoint.Progress;
import io.sluice.mqtt.feed.Feed.Subscriber;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.route.Routes;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class FeedCoreTest {
    private static final String ROUTES = "o/#=other";

    /** A core with an event loop and leaders that the test runs by hand. */
    private static final class World implements FeedCore.Ports {
        final Queue<Runnable> loop = new ArrayDeque<>();
        final Executor executor = loop::add;
        final RetainedTable table = new RetainedTable(Long.MAX_VALUE);
        final FeedPositions positions = new FeedPositions();
        final FeedMeters meters = new FeedMeters();
        final Map<PartitionId, Long> readers = new HashMap<>();
        final List<PartitionId> questions = new ArrayList<>();
        final FeedCore core = new FeedCore(this, routing(ROUTES), table, positions, meters);
        final Map<PartitionId, Long> unrouted = new HashMap<>();
        boolean stale;
        int passed;
        int wakes;

        World() {
            follow(Map.of(A, new Progress(0, 0), B, new Progress(0, 0)));
        }

        void follow(Map<PartitionId, Progress> partitions) {
            core.follow(new Checkpoint(Set.of(), partitions));
        }

        @Override
        public void read(PartitionId partition, String topic, long offset) {
            readers.put(partition, offset);
        }

        @Override
        public void stopReading(PartitionId partition) {
            readers.remove(partition);
        }

        @Override
        public void askEnd(PartitionId partition, String topic) {
            questions.add(partition);
        }

        @Override
        public void unrouted(PartitionId partition, String topic, long position) {
            unrouted.put(partition, position);
        }

        @Override
        public boolean mayBeStale(Routing routing) {
            return stale;
        }

        @Override
        public void wake() {
            wakes++;
        }

        void feed(PartitionId partition, List<Message> messages) {
            Routes routes = Routes.parse(ROUTES);
            long offset = readers.get(partition);
            List<Record> records = new ArrayList<>();
            for (Message message : messages) {
                var made = routes.record(message, routes.target(message.topic()));
                records.add(new Record(
                        offset++, 0, ByteBuffer.wrap(made.key()), ByteBuffer.wrap(made.value()), made.headers()));
            }
            readers.put(partition, offset);
            core.accept(partition, new SubscriptionEvent.Records("t", 0, records, offset), () -> passed++);
        }

        void runLoop() {
            while (!loop.isEmpty()) {
                loop.remove().run();
            }
        }
    }

    private static final class Client implements Subscriber {
        final World world;
        final List<Long> offsets = new ArrayList<>();
        final List<Map<PartitionId, Long>> changes = new ArrayList<>();

        Client(World world) {
            this.world = world;
        }

        Client subscribe(String... filters) {
            world.core.change(new FeedCore.Change(this, filters(filters), List.of(), changes::add), 0);
            return this;
        }

        @Override
        public Executor executor() {
            return world.executor;
        }

        @Override
        public void offer(StoredMessage message) {
            offsets.add(message.offset());
        }
    }

    private final World world = new World();

    /** A client whose subscription waits for the leaders' answers. */
    private Client client(String... filters) {
        return new Client(world).subscribe(filters);
    }

    private Client subscribed(String... filters) {
        Client client = client(filters);
        while (!world.questions.isEmpty()) {
            world.core.answered(world.questions.remove(0), 0L);
        }
        return client;
    }

    @Test
    void anExecutorGetsOneTaskAndASubscriberOneCopy() {
        Client overlapping = subscribed("a/#", "a/+");
        Client other = subscribed("b");
        world.runLoop();

        world.feed(A, List.of(message("a/1", "", false), message("b", "", false), message("c", "", false)));

        assertThat(world.loop).hasSize(1);
        world.runLoop();
        assertThat(overlapping.offsets).containsExactly(0L);
        assertThat(other.offsets).containsExactly(1L);
        assertThat(other.changes.get(0)).isSameAs(overlapping.changes.get(0));
    }

    @Test
    void withoutSubscribersOnlyRetainedRecordsAreDecoded() {
        world.feed(
                A, List.of(message("o/forged", "x", false), message("o/forged", "x", true), message("a", "x", true)));

        assertThat(world.meters.unroutable.sum()).isOne();
        assertThat(world.table.all()).map(each -> each.message().topic()).containsExactly("a");
        assertThat(world.positions.snapshot()).containsEntry(A, 3L);
    }

    @Test
    void aMessageWhoseWriterHadNewerRoutesWaitsForThem() {
        // Given
        Client client = subscribed("#");
        world.stale = true;
        var early = new Message("o/1", new byte[0], 1, false, "client", MessageProperties.NONE);
        world.feed(A, List.of(message("a", "", false), early, message("b", "", false)));
        assertThat(world.positions.of(A)).isOne();

        // When
        world.core.route(routing(""));
        world.core.pump();

        // Then
        world.runLoop();
        assertThat(client.offsets).containsExactly(0L, 1L, 2L);
        assertThat(world.meters.unroutable.sum()).isZero();
    }

    @Test
    void theLastPositionIsReportedEvenIfTheCoordinatorDropsThePartitionFirst() {
        world.feed(B, List.of(message("o/1", "", false)));
        world.follow(Map.of(A, new Progress(0, 0)));

        world.core.route(routing(""));

        assertThat(world.unrouted).isEqualTo(Map.of(B, 1L));
    }

    @Test
    void aGapIsCountedAndPassed() {
        world.core.accept(A, new SubscriptionEvent.Gap("mqtt", 0, 0, 9, SubscriptionEvent.GapReason.DELETED), () -> {});

        assertThat(world.meters.gaps.sum()).isOne();
        assertThat(world.positions.snapshot()).containsEntry(A, 9L);
    }

    @Test
    void slowEventLoopsPauseTheReaderWithinABatch() {
        List<Client> clients =
                IntStream.range(0, 2_000).mapToObj(i -> subscribed("#")).toList();

        world.feed(
                A,
                IntStream.range(0, 600).mapToObj(i -> message("a", "", false)).toList());

        assertThat(world.passed).isZero();
        assertThat(world.meters.waitingBytes)
                .hasValueLessThan(Deliveries.WAITING_BYTES_MAX + 2 * Deliveries.ROUND_BYTES);
        world.runLoop();
        assertThat(world.positions.of(A)).isEqualTo(clients.get(0).offsets.size());
        assertThat(world.wakes).isOne();
        world.core.pump();
        world.runLoop();
        assertThat(world.passed).isOne();
        assertThat(clients.get(0).offsets)
                .isEqualTo(LongStream.range(0, 600).boxed().toList());
    }

    @Test
    void changesShareOnlyAQuestionThatBeginsAfterThem() {
        Client first = client("a");
        List<Client> later = List.of(client("a"), client("a"));

        world.core.answered(A, 0L);
        world.core.answered(A, 1L);

        world.runLoop();
        assertThat(world.questions).containsExactly(A, A);
        assertThat(first.changes).hasSize(1);
        assertThat(later).allMatch(each -> each.changes.isEmpty());
        world.feed(A, List.of(message("a", "", false)));
        world.runLoop();
        assertThat(later).allMatch(each -> each.changes.size() == 1 && each.offsets.isEmpty());
    }

    @Test
    void anUnavailablePartitionDelaysOnlyItsSubscribersAndNotForEver() {
        Client stuck = client("#").subscribe("a");
        Client free = client("a");
        world.core.answered(A, 0L);
        world.core.answered(A, 0L);
        world.core.answered(B, null);
        world.core.tick(CatchUp.TIMEOUT_MS - 1, 0);
        world.runLoop();
        assertThat(world.questions).filteredOn(B::equals).hasSize(2);
        assertThat(free.changes).hasSize(1);
        assertThat(stuck.changes).isEmpty();

        world.core.tick(CatchUp.TIMEOUT_MS, 0);

        world.runLoop();
        assertThat(stuck.changes).hasSize(2);
        assertThat(world.meters.catchUpTimeouts.sum()).isOne();
    }

    @Test
    void aSubscriptionThatBeganDuringAnOutageGetsTheRetainedMessagesAfterIt() {
        Client client = client("o/1");
        world.core.answered(B, null);
        world.core.tick(CatchUp.TIMEOUT_MS, 0);

        world.feed(B, List.of(message("o/1", "written before the outage", true)));

        world.runLoop();
        assertThat(client.changes)
                .singleElement()
                .satisfies(from -> assertThat(from).containsEntry(B, 0L));
        assertThat(client.offsets).containsExactly(0L);
    }

    @Test
    void anOutageDelaysSubscribersOnlyUntilItsFirstTimeout() {
        // Given
        client("o/1");
        world.core.answered(B, null);
        world.core.tick(CatchUp.TIMEOUT_MS, 0);
        Client during = client("o/1");

        // When
        world.core.answered(B, null);
        world.core.tick(1, 0);
        world.core.answered(B, null);

        // Then
        world.runLoop();
        assertThat(during.changes).hasSize(1);
        assertThat(world.meters.catchUpTimeouts.sum()).isEqualTo(2);
        world.core.tick(2, 0);
        world.core.answered(B, 0L);
        Client after = client("o/1");
        world.core.answered(B, null);
        world.runLoop();
        assertThat(after.changes).as("the next outage is waited for again").isEmpty();
    }

    @Test
    void leavingCancelsWaitingChanges() {
        Client client = subscribed("a").subscribe("b");

        world.core.leave(client);

        world.core.answered(A, 0L);
        world.feed(A, List.of(message("a", "", false), message("b", "", false)));
        world.runLoop();
        assertThat(client.changes).hasSize(1);
        assertThat(client.offsets).isEmpty();
        assertThat(world.meters.waitingChanges.sum()).isZero();
    }

    @Test
    void retainedMessagesGoWhenTheirTopicRoutesElsewhere() {
        world.feed(A, List.of(message("a", "moved", true), message("b", "stays", true)));
        world.feed(B, List.of(message("o/1", "moved", true)));

        world.core.route(routing("a=other"));

        assertThat(world.table.all()).map(Samples::text).containsExactly("stays");
    }

    @Test
    void aPartitionThatIsRoutedAgainRepeatsNoOffset() {
        world.feed(B, List.of(message("o/1", "x", true), message("o/2", "x", true)));
        world.follow(Map.of(A, new Progress(0, 0)));
        assertThat(world.readers).containsOnlyKeys(A);
        assertThat(world.table.all()).isEmpty();

        world.follow(Map.of(A, new Progress(0, 0), B, new Progress(1, 5)));

        assertThat(world.readers).containsEntry(B, 2L);
    }

    @Property(tries = 200)
    void aSubscriberGetsEveryMatchFromItsPositionAndTheTableHasTheRest(@ForAll long seed) {
        Random random = new Random(seed);
        World run = new World();
        List<Message> log = new ArrayList<>();
        Map<Client, Integer> committedBefore = new HashMap<>();
        Long end = null;
        for (int step = 0; step < 300; step++) {
            int read = run.readers.get(A).intValue();
            int action = step < 200 ? random.nextInt(6) : 2 + step % 4;
            if (action == 0) {
                log.add(message(random.nextBoolean() ? "a" : "b", "x", true));
            } else if (action == 1) {
                committedBefore.put(new Client(run).subscribe("a"), log.size());
            } else if (action == 2 && read < log.size()) {
                run.feed(A, log.subList(read, read + 1 + random.nextInt(log.size() - read)));
                int last = run.readers.get(A).intValue() - 1;
                assertThat(run.table.get(log.get(last).topic()).offset()).isEqualTo(last);
            } else if (action == 3 && end != null) {
                run.core.answered(A, random.nextInt(4) == 0 ? null : end);
                end = null;
            } else if (action == 4) {
                run.core.tick(step, 0);
            } else if (action == 5) {
                run.runLoop();
            }
            if (!run.questions.isEmpty()) {
                assertThat(end).as("one question at a time").isNull();
                run.questions.clear();
                end = (long) log.size();
            }
        }

        committedBefore.forEach((client, committed) -> {
            long from = client.changes.get(0).get(A);
            assertThat(from).isGreaterThanOrEqualTo(committed);
            assertThat(client.offsets)
                    .isEqualTo(LongStream.range(from, log.size())
                            .filter(offset -> log.get((int) offset).topic().equals("a"))
                            .boxed()
                            .toList());
        });
    }
}
