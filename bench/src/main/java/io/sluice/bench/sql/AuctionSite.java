/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The input of {@link Nexmark}: 10,000 events for each second of event time. Of 50 events, one is a person, three are
 * auctions, and the others are bids. A tenth of the persons are changes, and a tenth of the bids are out of order.
 */
final class AuctionSite {
    static final List<String> TOPICS = List.of("persons", "auctions", "bids");

    private static final int EVENTS_PER_MS = 10;
    private static final int DELAY_MS_MAX = 3_000;
    private static final int PRICE_MAX = 10_000;
    private static final int REGIONS = 50;
    private static final String DESCRIPTION = "Hardly used, and sold with its box and all papers. ".repeat(6);

    final List<Person> persons = new ArrayList<>();

    /** An auction's id is its index. */
    final List<Auction> auctions = new ArrayList<>();

    final List<Bid> bids = new ArrayList<>();

    private final Random random = new Random(1);
    private final long end;

    record Person(long time, long id, String name, int region) {
        String json() {
            return "{\"ts\":" + time + ",\"name\":\"" + name + "\",\"email\":\"person-" + id
                    + "@example.com\",\"region\":" + region + "}";
        }
    }

    record Auction(long time, long id, long seller, String item, long reserve) {
        String json() {
            return "{\"ts\":" + time + ",\"id\":" + id + ",\"seller\":" + seller + ",\"item\":\"" + item
                    + "\",\"reserve\":" + reserve + ",\"description\":\"" + DESCRIPTION + "\"}";
        }
    }

    record Bid(long time, long auction, long bidder, long price) {
        String json() {
            return "{\"ts\":" + time + ",\"auction\":" + auction + ",\"bidder\":" + bidder + ",\"price\":" + price
                    + ",\"channel\":\"channel-" + bidder % 10 + "\",\"url\":\"https://example.com/auctions/" + auction
                    + "\"}";
        }
    }

    AuctionSite(int events) {
        // The results have these times, so retention would delete those of a fixed day.
        long start = Instant.now()
                .truncatedTo(ChronoUnit.DAYS)
                .minus(1, ChronoUnit.DAYS)
                .toEpochMilli();
        end = start + events / EVENTS_PER_MS;
        int people = 0;
        for (int i = 0; i < events; i++) {
            long time = start + i / EVENTS_PER_MS;
            if (i % 50 == 0) {
                long id = people > 0 && oneInTen() ? recent(people) : people++;
                persons.add(new Person(time, id, "Person " + i, random.nextInt(REGIONS)));
            } else if (i % 50 <= 3) {
                long reserve = PRICE_MAX / 2L + random.nextInt(PRICE_MAX / 2);
                auctions.add(new Auction(time, auctions.size(), recent(people), "Item " + i, reserve));
            } else {
                long delay = oneInTen() ? random.nextInt(DELAY_MS_MAX) : 0;
                bids.add(new Bid(time - delay, recent(auctions.size()), recent(people), 1 + random.nextInt(PRICE_MAX)));
            }
        }
    }

    private boolean oneInTen() {
        return random.nextInt(10) == 0;
    }

    /** Mostly one of the newest thousand ids, and else one of the newest ten thousand. */
    private long recent(int ids) {
        return ids - 1L - random.nextInt(Math.min(ids, oneInTen() ? 10_000 : 1_000));
    }

    /** Nobody waits for the answers: a lost record makes the run fail, because results are missing. */
    void write(String bootstrap) {
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "batch.size", 128 << 10, "linger.ms", 100),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            persons.forEach(person -> send(producer, person));
            auctions.forEach(auction -> send(producer, "auctions", auction.id, null, auction.json()));
            for (int i = 0; i < bids.size(); i++) {
                send(producer, "bids", i, null, bids.get(i).json());
            }
            // A later event in each partition closes all windows. It matches nothing, and its own window stays open.
            long later = end + 60_000;
            for (int i = 0; i < Shop.PARTITIONS; i++) {
                send(producer, new Person(later, -10L - i, "", 0));
                send(producer, "auctions", i, null, new Auction(later, -10, 0, "", 0).json());
                send(producer, "bids", i, null, new Bid(later, -1, -1, 0).json());
            }
        }
    }

    private static void send(Producer<byte[], byte[]> producer, Person person) {
        byte[] key = ByteBuffer.allocate(8).putLong(person.id).array();
        send(producer, "persons", person.id, key, person.json());
    }

    private static void send(Producer<byte[], byte[]> producer, String topic, long number, byte[] key, String json) {
        Future<?> unused = producer.send(
                new ProducerRecord<>(topic, Math.floorMod(number, Shop.PARTITIONS), key, Shop.bytes(json)));
    }
}
