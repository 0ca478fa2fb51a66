/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import io.sluice.bench.sql.AuctionSite.Auction;
import io.sluice.bench.sql.AuctionSite.Bid;
import io.sluice.bench.sql.AuctionSite.Person;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The queries of {@code bench/nexmark/}, and their results in plain Java. A result is a record's key, a blank and its value. */
enum NexmarkQuery {
    FILTER,
    WINDOW,
    SESSION,
    STREAM_JOIN,
    TABLE_JOIN;

    /** The size of a window, the gap of a session, and the bound of the join of streams. */
    private static final long PERIOD_MS = 10_000;

    /** How many records the query reads. */
    long records(AuctionSite site) {
        return (long) site.bids.size()
                + (this == STREAM_JOIN ? site.auctions.size() : 0)
                + (this == TABLE_JOIN ? site.persons.size() : 0);
    }

    Stream<String> results(AuctionSite site) {
        return switch (this) {
            case FILTER ->
                site.bids.stream()
                        .filter(bid -> bid.price() > 9_000)
                        .map(bid -> "null {\"ts\":" + bid.time() + ",\"auction\":" + bid.auction() + ",\"bidder\":"
                                + bid.bidder() + ",\"price\":" + bid.price() + "}");
            case WINDOW ->
                site.bids.stream()
                        .collect(groupingBy(bid -> List.of(bid.auction(), bid.time() / PERIOD_MS)))
                        .values()
                        .stream()
                        .map(NexmarkQuery::window);
            case SESSION ->
                site.bids.stream()
                        .sorted(Comparator.comparingLong(Bid::time))
                        .collect(groupingBy(Bid::bidder))
                        .values()
                        .stream()
                        .flatMap(NexmarkQuery::sessions);
            case STREAM_JOIN -> site.bids.stream().flatMap(bid -> join(bid, site.auctions.get((int) bid.auction())));
            case TABLE_JOIN -> {
                Map<Long, TreeMap<Long, Person>> versions = site.persons.stream()
                        .collect(groupingBy(Person::id, toMap(Person::time, p -> p, (a, b) -> b, TreeMap::new)));
                yield site.bids.stream()
                        .flatMap(bid -> Stream.ofNullable(
                                        versions.get(bid.bidder()).floorEntry(bid.time()))
                                .map(Map.Entry::getValue)
                                .filter(person -> person.region() < 10)
                                .map(person -> joined(bid.bidder(), bid, "name", person.name())));
            }
        };
    }

    private static String window(List<Bid> bids) {
        long last = bids.stream().mapToLong(Bid::time).max().orElseThrow();
        long highest = bids.stream().mapToLong(Bid::price).max().orElseThrow();
        return bids.get(0).auction() + " {\"ts\":" + last + ",\"bids\":" + bids.size() + ",\"highest\":" + highest
                + "}";
    }

    private static Stream<String> sessions(List<Bid> bids) {
        List<String> sessions = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= bids.size(); next++) {
            Bid last = bids.get(next - 1);
            if (next == bids.size() || bids.get(next).time() - last.time() > PERIOD_MS) {
                sessions.add(last.bidder() + " {\"ts\":" + last.time() + ",\"bids\":" + (next - first) + ",\"began\":"
                        + bids.get(first).time() + "}");
                first = next;
            }
        }
        return sessions.stream();
    }

    private static Stream<String> join(Bid bid, Auction auction) {
        long age = bid.time() - auction.time();
        return age >= 0 && age <= PERIOD_MS && bid.price() >= auction.reserve()
                ? Stream.of(joined(bid.auction(), bid, "item", auction.item()))
                : Stream.empty();
    }

    private static String joined(long key, Bid bid, String field, String text) {
        return key + " {\"ts\":" + bid.time() + ",\"price\":" + bid.price() + ",\"" + field + "\":\"" + text + "\"}";
    }
}
