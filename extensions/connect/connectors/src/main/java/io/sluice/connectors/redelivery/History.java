/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides what becomes of dead letters, from the records that have followed them. It does no I/O.
 *
 * <p>Each row has a chain: its refused changes and all later ones, without those that a later one covers. A letter that
 * has left its chain is superseded. Any other is written together with the rest of its chain, so the row ends as if
 * nothing had been refused. This holds for any order of the letters, and for any number of repetitions.
 */
final class History {
    sealed interface Decision {}

    /** @param changes the letter, and the later partial updates of its row */
    record Deliver(List<Letter> changes) implements Decision {}

    record Keep(String reason) implements Decision {}

    enum Drop implements Decision {
        SUPERSEDED,
        /** The sink has not got past the record, so it reads it again by itself. */
        PENDING
    }

    private record Link(Letter letter, Row row) {}

    private record Seen(long offset, long timestamp) {}

    /** All rows of a table that have a key. */
    private record Keyed(String table) {}

    private static final long NO_LETTER = -1;

    private final Function<ConsumerRecord<byte[], byte[]>, Effect> effectOf;
    private final Predicate<Letter.Id> isUnwritten;
    private final Map<TopicPartition, Long> positions;
    private final Map<Letter, Effect> effects = new HashMap<>();
    private final Map<TopicPartition, Queue<Letter>> ahead = new HashMap<>();
    private final Set<Letter> found = new HashSet<>();
    private final Map<Row, List<Link>> chains = new HashMap<>();
    private final Spellings spellings;
    private final Set<Row> overflown = new HashSet<>();

    /** The last change of a row, truncation of a table, or unreadable record of a key, if a letter has the same. */
    private final Map<Object, Map<TopicPartition, Seen>> last = new HashMap<>();

    private long spareBytes;

    /**
     * @param isUnwritten whether the sink has certainly not written a letter's record since
     * @param positions where the sink continues; it must be complete before the first {@link #add}
     * @param spareBytes the memory for later partial updates
     */
    History(
            Collection<Letter> letters,
            Function<ConsumerRecord<byte[], byte[]>, Effect> effectOf,
            Function<List<Row>, List<String>> foldKeys,
            Predicate<Letter.Id> isUnwritten,
            Map<TopicPartition, Long> positions,
            long spareBytes) {
        this.effectOf = effectOf;
        this.spellings = new Spellings(foldKeys);
        this.isUnwritten = isUnwritten;
        this.positions = positions;
        this.spareBytes = spareBytes;
        Comparator<Letter> order =
                Comparator.comparingLong(letter -> letter.original().offset());
        for (Letter letter : letters) {
            Effect effect = effectOf.apply(letter.original());
            effects.put(letter, effect);
            ahead.computeIfAbsent(letter.id().partition(), added -> new PriorityQueue<>(order))
                    .add(letter);
            if (effect instanceof Effect.Writes writes) {
                last.put(writes.row().table(), Map.of());
                last.put(truncationOf(writes), Map.of());
                last.put(new Effect.SkipsTruncate(writes.source()), Map.of());
                last.put(new Keyed(writes.row().table()), Map.of());
                if (writes.row().key() != null) {
                    spellings.watch(writes.row(), similar -> last.put(similar, Map.of()));
                    last.put(writes.row().whole(), Map.of());
                    last.put(letter.id().key(), Map.of());
                }
            }
        }
    }

    /** Takes the records of each partition in their order, from its first letter up to the sink's position. */
    void add(ConsumerRecord<byte[], byte[]> record) {
        Letter.Id id = Letter.Id.of(record);
        Letter same = null;
        Queue<Letter> letters = ahead.get(id.partition());
        while (letters != null
                && !letters.isEmpty()
                && letters.peek().original().offset() <= record.offset()) {
            Letter letter = letters.remove();
            if (letter.id().equals(id)) {
                same = letter;
                found.add(letter);
            } else {
                link(letter, effects.get(letter));
            }
        }
        if (isPending(id)) {
            return;
        }
        Effect effect = same == null ? effectOf.apply(record) : effects.get(same);
        link(same == null ? new Letter(NO_LETTER, record, Letter.BY_TASK) : same, effect);
        TopicPartition partition = id.partition();
        var seen = new Seen(record.offset(), record.timestamp());
        if (effect instanceof Effect.Writes writes && writes.row().key() != null) {
            Row row = writes.row();
            see(row.whole(), partition, seen);
            see(new Keyed(row.table()), partition, seen);
            if (last.containsKey(row.table())) {
                spellings.add(row, similar -> see(similar, partition, seen));
            }
        } else if (effect instanceof Effect.SkipsTruncate) {
            see(effect, partition, seen);
        } else if (effect instanceof Effect.Truncates truncates) {
            see(truncates.table(), partition, seen);
            see(truncates, partition, seen);
        } else if (effect instanceof Effect.Unreadable && same == null) {
            see(id.key(), partition, seen);
        }
    }

    /** After the last record. */
    void end() {
        spellings.flush();
        for (Queue<Letter> letters : ahead.values()) {
            while (!letters.isEmpty()) {
                Letter letter = letters.remove();
                link(letter, effects.get(letter));
            }
        }
    }

    /** @param force whether to deliver a letter in spite of a doubt */
    Decision decide(Letter letter, boolean force) {
        Effect effect = effects.get(letter);
        if (found.contains(letter) && isPending(letter.id())) {
            return Drop.PENDING;
        } else if (effect instanceof Effect.Unreadable unreadable) {
            return new Keep(unreadable.reason());
        } else if (effect instanceof Effect.Truncates || effect instanceof Effect.SkipsTruncate) {
            String table = effect instanceof Effect.Truncates truncates ? "table " + truncates.table() + ": " : "";
            return new Keep(
                    table + "a late TRUNCATE would delete newer rows; remove the older rows yourself, and dismiss it");
        }
        return effect instanceof Effect.Writes writes ? decide(letter, writes, force) : Drop.SUPERSEDED;
    }

    private Decision decide(Letter letter, Effect.Writes writes, boolean force) {
        Row row = writes.row();
        List<Letter> changes = row.key() == null
                ? List.of(letter)
                : chains.getOrDefault(row.whole(), List.of()).stream()
                        .map(Link::letter)
                        .filter(change -> isNeighbour(change, letter))
                        .dropWhile(change -> !change.equals(letter))
                        .toList();
        if (changes.isEmpty() || follows(truncationOf(writes), letter)) {
            return Drop.SUPERSEDED;
        } else if (overflown.contains(row.whole())) {
            return new Keep("the later updates of its row in " + row.table() + " did not fit into memory; try again");
        } else if (force) {
            return new Deliver(changes);
        }
        String doubt = doubt(letter, writes);
        return doubt == null
                ? new Deliver(changes.stream().filter(this::isInTopic).toList())
                : new Keep("table " + row.table() + ": it may have " + doubt + "; redeliver --force writes it anyway");
    }

    private String doubt(Letter letter, Effect.Writes writes) {
        Row row = writes.row();
        if (!found.contains(letter)) {
            return "a newer row, because the topic no longer has this record (expired, compacted or created again)";
        } else if (followsElsewhere(row.whole(), letter) || followsElsewhere(row.table(), letter)) {
            return "a newer row, because another partition or topic has changed it too";
        } else if (follows(row.table(), letter)) {
            return "been emptied since, by the TRUNCATE of another source table";
        } else if (row.key() != null && follows(letter.id().key(), letter)) {
            return "a newer row, because a later record of its key can't be read";
        } else if (mayFollow(new Effect.SkipsTruncate(writes.source()), letter)) {
            return "been emptied since, for a TRUNCATE that the sink has not applied";
        } else if (spellings
                .ambiguity(row)
                .filter(similar -> mayFollow(similar, letter))
                .isPresent()) {
            return "a newer row, because the key of a later record may be another spelling of its own";
        } else if (row.key() == null && mayFollow(new Keyed(row.table()), letter)) {
            return "a newer row, because this record has no key, and later ones have";
        } else if (row.key() == null && !isUnwritten.test(letter.id())) {
            return "this change without a key already, if the sink has read it again after a restart or a reset";
        }
        return null;
    }

    private void link(Letter change, Effect effect) {
        if (!(effect instanceof Effect.Writes writes)
                || !last.containsKey(writes.row().whole())) {
            return;
        }
        Row row = writes.row();
        List<Link> chain = chains.computeIfAbsent(row.whole(), added -> new ArrayList<>(1));
        boolean followsLetter = false;
        for (Iterator<Link> links = chain.iterator(); links.hasNext(); ) {
            Link link = links.next();
            Letter earlier = link.letter();
            if (!isNeighbour(earlier, change)) {
                continue;
            }
            // A letter that the topic lacks may come from an earlier topic, whatever its offset is.
            if (row.covers(link.row()) && (isInTopic(change) || !isInTopic(earlier))) {
                links.remove();
                spareBytes += earlier.offset() == NO_LETTER ? earlier.heapBytes() : 0;
            } else {
                followsLetter |= earlier.offset() != NO_LETTER;
            }
        }
        if (change.offset() != NO_LETTER) {
            chain.add(new Link(change, row));
        } else if (followsLetter && spareBytes > 0) {
            chain.add(new Link(change, row));
            spareBytes -= change.heapBytes();
        } else if (followsLetter) {
            overflown.add(row.whole());
        }
    }

    private void see(Object subject, TopicPartition partition, Seen latest) {
        last.computeIfPresent(subject, (same, before) -> {
            Map<TopicPartition, Seen> seen = before.isEmpty() ? new HashMap<>(2) : before;
            seen.merge(
                    partition,
                    latest,
                    (earlier, now) -> new Seen(now.offset(), Math.max(earlier.timestamp(), now.timestamp())));
            return seen;
        });
    }

    private boolean mayFollow(Object subject, Letter letter) {
        return follows(subject, letter) || followsElsewhere(subject, letter);
    }

    private boolean follows(Object subject, Letter letter) {
        Seen seen = last.getOrDefault(subject, Map.of()).get(letter.id().partition());
        return seen != null && seen.offset() > letter.original().offset();
    }

    /** Partitions have no common order, so a timestamp is only a reason to doubt. */
    private boolean followsElsewhere(Object subject, Letter letter) {
        return last.getOrDefault(subject, Map.of()).entrySet().stream()
                .anyMatch(seen -> !seen.getKey().equals(letter.id().partition())
                        && seen.getValue().timestamp() >= letter.original().timestamp());
    }

    private boolean isInTopic(Letter change) {
        return change.offset() == NO_LETTER || found.contains(change);
    }

    private boolean isPending(Letter.Id id) {
        return id.offset() >= positions.getOrDefault(id.partition(), 0L);
    }

    private static Effect.Truncates truncationOf(Effect.Writes writes) {
        return new Effect.Truncates(writes.row().table(), writes.source());
    }

    private static boolean isNeighbour(Letter one, Letter other) {
        return one.id().partition().equals(other.id().partition());
    }
}
