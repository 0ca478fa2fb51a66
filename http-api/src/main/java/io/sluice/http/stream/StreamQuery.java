/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.stream;

import akka.http.javadsl.model.HttpHeader;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.RecordFilter;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.http.auth.Tickets;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.filter.Filter;
import io.sluice.http.filter.FilterSyntaxException;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.HeaderLines;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a stream asks for. {@code Last-Event-ID} wins over all else: a browser has come back by itself, and misses nothing. A position that the client gives ({@code positions}) wins over
 * {@code from}, which is for partitions that it does not name. A snapshot is never resumed: each connection takes a new one.
 *
 * @param limit of records, over all connections of the stream
 * @param sent records that count for the limit, on the connections before
 * @param caughtUp whether the client is told when it has caught up; always with a snapshot
 */
record StreamQuery(
        SubscriptionRequest request,
        StreamFormat format,
        Encoding key,
        Encoding value,
        long limit,
        long sent,
        boolean caughtUp) {
    static final long NO_LIMIT = Long.MAX_VALUE;

    static final String[] PARAMETERS = {
        "partitions",
        "from",
        "positions",
        "filter",
        "limit",
        "key",
        "value",
        "isolation",
        "policy",
        "caught_up",
        "conflate",
        Tickets.PARAMETER
    };

    static final String LAST_EVENT_ID = "Last-Event-ID";
    private static final String SNAPSHOT = "snapshot";
    private static final String TIMESTAMP = "timestamp:";

    static StreamQuery of(Exchange exchange, String topic) {
        Optional<StreamId> last = lastEvent(exchange);
        Optional<StartPosition> snapshot = snapshot(exchange);
        SubscriptionRequest request = new SubscriptionRequest(
                List.of(new TopicSelection(topic, partitions(exchange))),
                snapshot.or(() -> last.map(id -> StartPosition.resumed(id.positions())))
                        .orElseGet(() -> start(exchange)),
                exchange.query("isolation", Isolation.READ_COMMITTED),
                filter(exchange),
                exchange.query("policy", SlowReaderPolicy.PAUSE),
                SubscriptionRequest.DEFAULT_BUFFER);
        return new StreamQuery(
                request,
                format(exchange),
                exchange.query("key", Encoding.UTF8),
                exchange.query("value", Encoding.UTF8),
                exchange.query("limit", NO_LIMIT, 1, NO_LIMIT),
                last.map(StreamId::sent).orElse(0L),
                exchange.query("caught_up", false) || snapshot.isPresent());
    }

    boolean isSnapshot() {
        return request.from() instanceof StartPosition.Snapshot;
    }

    /** The client has all that it has asked for. */
    boolean isDone() {
        return sent >= limit;
    }

    private static Optional<StreamId> lastEvent(Exchange exchange) {
        return exchange.request()
                .getHeader(LAST_EVENT_ID)
                .map(HttpHeader::value)
                .filter(id -> !id.isEmpty())
                .map(StreamQuery::id);
    }

    private static StreamId id(String text) {
        try {
            return StreamId.parse(text);
        } catch (IllegalArgumentException e) {
            throw bad("The position " + Problem.quoted(text) + " is invalid: " + e.getMessage() + ".");
        }
    }

    /** Lines to those who ask for them, and events to all others. */
    private static StreamFormat format(Exchange exchange) {
        return HeaderLines.joined(exchange.request(), "Accept")
                .filter(accepted -> accepted.contains(StreamFormat.LINES.mediaType()))
                .map(accepted -> StreamFormat.LINES)
                .orElse(StreamFormat.EVENTS);
    }

    private static RecordFilter filter(Exchange exchange) {
        String text = exchange.query("filter").orElse("");
        try {
            return text.isBlank() ? RecordFilter.ALL : Filter.parse(text);
        } catch (FilterSyntaxException e) {
            throw new Problem(
                            ProblemKind.BAD_PARAMETER,
                            "The parameter filter is invalid: " + e.getMessage() + ".",
                            Map.of("position", e.position()))
                    .asException();
        }
    }

    private static Set<Integer> partitions(Exchange exchange) {
        Set<Integer> partitions = new HashSet<>();
        String text = exchange.query("partitions").orElse("");
        for (String number : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            if (!number.matches("\\d{1,9}")) {
                throw bad("The parameter partitions must be numbers like 0,3, not " + Problem.quoted(text) + ".");
            }
            partitions.add(Integer.valueOf(number));
        }
        return partitions;
    }

    private static Optional<StartPosition> snapshot(Exchange exchange) {
        boolean snapshot = exchange.query("from").orElse("").equals(SNAPSHOT);
        boolean conflate = exchange.query("conflate", false);
        if (conflate && !snapshot) {
            throw bad("The parameter conflate needs from=snapshot.");
        }
        if (snapshot && !exchange.query("positions").orElse("").isEmpty()) {
            throw bad("A snapshot can't continue at positions: leave them out to take a new one.");
        }
        return snapshot ? Optional.of(new StartPosition.Snapshot(conflate)) : Optional.empty();
    }

    private static StartPosition start(Exchange exchange) {
        StartPosition from = from(exchange);
        String positions = exchange.query("positions").orElse("");
        return positions.isEmpty()
                ? from
                : new StartPosition.Offsets(id(positions).positions(), from);
    }

    private static StartPosition from(Exchange exchange) {
        String text = exchange.query("from").orElse("latest");
        if (text.equals("latest")) {
            return StartPosition.latest();
        } else if (text.equals("earliest")) {
            return StartPosition.earliest();
        } else if (text.matches(TIMESTAMP + "\\d{1,18}")) {
            return new StartPosition.Timestamp(Long.parseLong(text.substring(TIMESTAMP.length())));
        }
        throw bad(
                "The parameter from must be latest, earliest, snapshot or timestamp: and milliseconds since 1970, not "
                        + Problem.quoted(text) + ".");
    }

    private static ProblemException bad(String sentence) {
        return Problem.of(ProblemKind.BAD_PARAMETER, sentence).asException();
    }
}
