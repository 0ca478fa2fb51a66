/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.log.OffsetJumps;
import io.sluice.log.batch.Record;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Where the last dead letters of one partition come from. Older ones are only counted. Thread-safe. */
final class RecentLetters {
    static final int LETTERS_MAX = 10_000;
    private static final int HEADER_BYTES_MAX = 1000;

    private record Origin(String connector, String topic, RefusalKind kind) {}

    private record Letter(long offset, Origin origin) {}

    private record Count(long records, String lastReason) {}

    private final Deque<Letter> letters = new ArrayDeque<>();

    /** In the order of their last letters. */
    private final Map<Origin, Count> byOrigin = new LinkedHashMap<>();

    private long start;
    private long end;
    private long next;

    /** Takes the bounds of the partition, and returns the offset from which it must be read. */
    synchronized long moveTo(long newStart, long newEnd) {
        start = Math.max(start, newStart);
        end = Math.max(end, newEnd);
        long first = OffsetJumps.between(start, end) <= LETTERS_MAX ? start : end - LETTERS_MAX;
        while (!letters.isEmpty() && letters.peek().offset() < first) {
            byOrigin.compute(
                    letters.remove().origin(),
                    (origin, all) -> all.records() == 1 ? null : new Count(all.records() - 1, all.lastReason()));
        }
        next = Math.max(next, first);
        return next;
    }

    synchronized void add(SubscriptionEvent event) {
        if (event instanceof SubscriptionEvent.Records read) {
            read.records().stream()
                    .filter(record -> record.offset() >= next && record.offset() < end)
                    .forEach(this::add);
        }
        next = Math.max(next, Math.min(end, event.nextOffset()));
    }

    private void add(Record record) {
        String reason = header(record, "exception.message");
        RefusalKind kind = RefusalKind.of(header(record, "stage"), reason);
        Origin origin = new Origin(header(record, "connector.name"), header(record, "topic"), kind);
        letters.add(new Letter(record.offset(), origin));
        Count earlier = byOrigin.remove(origin);
        byOrigin.put(origin, new Count(earlier == null ? 1 : earlier.records() + 1, reason.isEmpty() ? null : reason));
    }

    /** Sinks may share a topic. A letter counts for each of them unless it is known to be another's. */
    synchronized List<Refusals> of(String connector) {
        List<Refusals> found = new ArrayList<>();
        found.add(
                new Refusals("", null, Map.of(RefusalKind.UNKNOWN, OffsetJumps.between(start, end) - letters.size())));
        byOrigin.forEach((origin, count) -> {
            if (origin.connector().isEmpty() || origin.connector().equals(oneLine(connector))) {
                found.add(new Refusals(origin.topic(), count.lastReason(), Map.of(origin.kind(), count.records())));
            }
        });
        return found;
    }

    /** The last one counts, because the refused record may have had such headers itself. */
    private static String header(Record record, String name) {
        String key = "__connect.errors." + name;
        return record.headers().stream()
                .filter(header -> header.key().equals(key))
                .reduce((earlier, later) -> later)
                .map(Record.Header::value)
                .map(value -> value.slice(value.position(), Math.min(value.remaining(), HEADER_BYTES_MAX)))
                .map(value -> oneLine(UTF_8.decode(value).toString()))
                .orElse("");
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cc}+", " ");
    }
}
