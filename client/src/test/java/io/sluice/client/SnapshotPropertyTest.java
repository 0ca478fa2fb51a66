/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Snapshots and tables of a topic that changes, is replaced and loses its reader at random. */
class SnapshotPropertyTest {
    private static final Subscribe ORDERS = Subscribe.to("orders").from(StartFrom.snapshot());

    @Property(tries = 200)
    void aFoldOfTheStreamEqualsTheTopic(@ForAll long seed) {
        World world = new World(seed);

        world.run(new SubscriptionCore(ORDERS, world.window, world.plan, world));

        assertThat(world.shown).isEqualTo(values(world.latest));
        assertThat(world.caughtUp).isTrue();
    }

    @Property(tries = 200)
    void aTableShowsOnlyStatesOfTheTopicAndEndsWithTheLast(@ForAll long seed) {
        World world = new World(seed);

        world.run(new TableCore(ORDERS, world.window, world.plan, world.random::nextDouble, world));

        assertThat(world.maps).isNotEmpty().allMatch(map -> world.history.contains(values(map)));
        assertThat(values(world.maps.get(world.maps.size() - 1))).isEqualTo(values(world.latest));
    }

    @Property(tries = 100)
    void aLimitCountsOnlyWhatIsDelivered(@ForAll long seed) {
        World world = new World(seed);

        world.run(new SubscriptionCore(ORDERS.limit(20), world.window, world.plan, world));

        assertThat(world.delivered).isLessThanOrEqualTo(20);
        assertThat(world.completions).isEqualTo(world.delivered == 20 ? 1 : 0);
    }

    private static Map<String, String> values(Map<String, Record> records) {
        Map<String, String> values = new HashMap<>();
        records.forEach((key, record) -> values.put(key, record.valueAsString()));
        return values;
    }

    /** The node, the network and the subscriber. Each value is unique. */
    private static final class World implements SubscriptionOutput, TableCore.Output, SubscriptionListener {
        final Random random;
        final SubscriptionCore.Window window;
        final ConnectionPlan plan;
        final Map<String, Record> latest = new LinkedHashMap<>();
        final Set<Map<String, String>> history = new HashSet<>(Set.of(Map.of()));
        final Map<String, String> shown = new HashMap<>();
        final Set<String> seen = new HashSet<>();
        final List<Map<String, Record>> maps = new ArrayList<>();
        final Deque<ServerFrame> unsent = new ArrayDeque<>();
        final Deque<Runnable> tasks = new ArrayDeque<>();
        PublisherCore core;
        boolean connected;
        boolean caughtUp;
        int topicId;
        int completions;
        long offset;
        long requested;
        long delivered;
        long records;
        long bytes;

        World(long seed) {
            random = new Random(seed);
            window = new SubscriptionCore.Window(1L + random.nextInt(9), 1L + random.nextInt(9));
            plan = new ConnectionPlan(
                    List.of(URI.create("ws://node/v1/subscribe")),
                    new ConnectionPlan.BackOff(1, 1, Integer.MAX_VALUE),
                    random::nextDouble);
        }

        void run(PublisherCore tested) {
            core = tested;
            core.start();
            for (int i = 0; i < 500; i++) {
                switch (random.nextInt(25)) {
                    case 0 -> interrupt();
                    case 1, 2, 3, 4 -> change();
                    case 5, 6 -> request(1L + random.nextInt(3));
                    default -> serve();
                }
            }
            request(500);
            for (int i = 0; i < 500; i++) {
                serve();
            }
        }

        void request(long n) {
            requested += n;
            core.onRequest(n);
        }

        void change() {
            int key = random.nextInt(8);
            byte[] value = (topicId + "." + offset).getBytes(UTF_8);
            var record = new Record(
                    "orders", (key + topicId) % 3, offset++, 1, ("k" + key).getBytes(UTF_8), value, List.of());
            latest.remove(record.keyAsString());
            if (random.nextInt(3) == 0) {
                record = record.asRemoval();
            } else {
                latest.put(record.keyAsString(), record);
            }
            history.add(values(latest));
            enqueue(record);
        }

        void enqueue(Record record) {
            unsent.add(new ServerFrame.Records(
                    "s", "orders", record.partition(), record.offset() + 1, 1, List.of(record)));
        }

        void interrupt() {
            if (connected && random.nextBoolean()) {
                core.onLost("a test");
            } else if (connected) {
                String code = random.nextBoolean() ? "SNAPSHOT_EXPIRED" : "GRANT_CHANGED";
                core.onFrame(new ServerFrame.Error("s", code, "a test", true, List.of()));
            }
            if (random.nextInt(4) == 0) {
                topicId++;
                offset = 0;
                latest.clear();
            }
            for (int left = random.nextInt(8); left > 0; left--) {
                change();
            }
        }

        void serve() {
            if (!tasks.isEmpty() && random.nextBoolean()) {
                tasks.remove().run();
            } else if (connected && !unsent.isEmpty()) {
                int cost = unsent.peek() instanceof ServerFrame.Records ? 1 : 0;
                if (records >= cost && bytes >= cost) {
                    records -= cost;
                    bytes -= cost;
                    core.onFrame(unsent.remove());
                }
            }
        }

        @Override
        public void send(ClientFrame frame) {
            if (frame instanceof ClientFrame.Begin begin) {
                assertThat(begin.from()).isEqualTo(StartFrom.snapshot());
                connected = true;
                records = begin.creditRecords();
                bytes = begin.creditBytes();
                unsent.clear();
                unsent.add(new ServerFrame.Subscribed("s", Positions.parse("orders@" + topicId + ":0=0,1=0,2=0")));
                latest.values().forEach(this::enqueue);
                unsent.add(new ServerFrame.CaughtUp("s", Positions.NONE));
            } else if (frame instanceof ClientFrame.Credit credit) {
                records += credit.records();
                bytes += credit.bytes();
            }
        }

        @Override
        public boolean next(Record record) {
            assertThat(++delivered).isLessThanOrEqualTo(requested);
            if (record.isRemoved()) {
                assertThat(shown.remove(record.keyAsString())).isNotNull();
            } else {
                assertThat(seen.add(record.valueAsString()))
                        .as("%s is new", record)
                        .isTrue();
                shown.put(record.keyAsString(), record.valueAsString());
            }
            return true;
        }

        @Override
        public boolean next(Map<String, Record> rows) {
            assertThat(++delivered).isLessThanOrEqualTo(requested);
            return maps.add(rows);
        }

        @Override
        public void onCaughtUp(Positions positions) {
            assertThat(history).contains(shown);
            caughtUp = true;
        }

        @Override
        public void onWarning(SluiceException warning) {
            fail(warning);
        }

        @Override
        public void connect(URI node) {
            later(core::onOpened);
        }

        @Override
        public void disconnect() {
            connected = false;
            caughtUp = false;
        }

        @Override
        public void retryAfter(long ms) {
            later(core::onRetryDue);
        }

        @Override
        public void later(Runnable task) {
            tasks.add(task);
        }

        @Override
        public void complete() {
            completions++;
        }

        @Override
        public void fail(Throwable error) {
            throw new AssertionError(error);
        }

        @Override
        public SubscriptionListener listener() {
            return this;
        }
    }
}
