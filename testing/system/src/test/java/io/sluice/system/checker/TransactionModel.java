/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.checker;

import io.sluice.system.checker.Event.Entry;
import io.sluice.system.checker.Event.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Generates the history of a consume-transform-produce loop on a broker that makes one given mistake, once. */
final class TransactionModel {
    /** A mistake, with what the producer learns about the affected transaction and whether the broker commits it. */
    enum Mistake {
        NONE(Outcome.COMMITTED, true),
        LOSES_A_COMMIT(Outcome.COMMITTED, false),
        COMMITS_AN_ABORT(Outcome.ABORTED, true),
        COMMITS_ONE_PARTITION(Outcome.UNKNOWN, true),
        SHOWS_OPEN_RECORDS(Outcome.COMMITTED, true),
        SHOWS_ABORTED_RECORDS(Outcome.UNKNOWN, false),
        KEEPS_ABORTED_OFFSETS(Outcome.UNKNOWN, false),
        DROPS_OFFSETS(Outcome.UNKNOWN, true),
        DROPS_THE_LAST_OFFSETS(Outcome.UNKNOWN, true);

        private final Outcome told;
        private final boolean commits;

        Mistake(Outcome told, boolean commits) {
            this.told = told;
            this.commits = commits;
        }
    }

    private static final int TRANSACTIONS = 30;
    private static final int INPUTS_MAX = 3;
    private static final String INPUT = "in-0";
    private static final List<String> OUTPUTS = List.of("out-0", "out-1");

    private final Random random;
    private final List<Event> events = new ArrayList<>();
    private final Map<String, List<Entry>> visible = new HashMap<>();
    private long time;
    private long committed = -1;

    private TransactionModel(long seed) {
        random = new Random(seed);
    }

    static List<Event> history(long seed, Mistake mistake) {
        return new TransactionModel(seed).run(mistake);
    }

    private List<Event> run(Mistake mistake) {
        events.add(new Event.ReadsUncommitted(++time, "dirty"));
        for (int offset = 0; offset < TRANSACTIONS * INPUTS_MAX; offset++) {
            show(INPUT, write(INPUT, offset));
        }
        int faulty = mistake == Mistake.DROPS_THE_LAST_OFFSETS ? TRANSACTIONS - 1 : random.nextInt(TRANSACTIONS - 1);
        for (int number = 0; number < TRANSACTIONS; number++) {
            if (number == faulty) {
                transact(number, mistake.told, mistake.commits, mistake);
            } else {
                boolean commits = number == TRANSACTIONS - 1 || random.nextBoolean();
                Outcome known = commits ? Outcome.COMMITTED : Outcome.ABORTED;
                transact(number, random.nextBoolean() ? known : Outcome.UNKNOWN, commits, Mistake.NONE);
            }
        }
        visible.forEach((partition, entries) -> events.add(new Event.ReadBack(++time, partition, entries)));
        return events;
    }

    private void transact(int number, Outcome told, boolean commits, Mistake mistake) {
        Map<String, Entry> entries = new HashMap<>();
        Map<String, String> writes = new HashMap<>();
        for (String partition : OUTPUTS) {
            Entry entry = write(partition, 2L * number); // markers take the odd offsets
            entries.put(partition, entry);
            writes.put(entry.value(), partition);
            if (mistake == Mistake.SHOWS_OPEN_RECORDS) {
                poll("early", partition, entry);
            }
        }
        long from = Math.max(0, committed);
        long to = from + 1 + random.nextInt(INPUTS_MAX);
        events.add(new Event.Transaction(++time, "p", told, writes, List.of(new Event.Input("g", INPUT, from, to))));
        if (mistake == Mistake.COMMITS_ONE_PARTITION) {
            entries.remove(OUTPUTS.get(random.nextInt(OUTPUTS.size())));
        }
        if (commits) {
            entries.forEach(this::show);
        } else if (mistake == Mistake.SHOWS_ABORTED_RECORDS) {
            entries.forEach((partition, entry) -> poll("reader", partition, entry));
        }
        committed = switch (mistake) {
            case KEEPS_ABORTED_OFFSETS -> to;
            case DROPS_OFFSETS, DROPS_THE_LAST_OFFSETS -> committed;
            default -> commits ? to : committed;
        };
        events.add(new Event.Committed(++time, ++time, "p", "g", INPUT, to, told == Outcome.COMMITTED));
        events.add(new Event.CommitRead(++time, ++time, "p", "g", INPUT, committed));
    }

    private Entry write(String partition, long offset) {
        var entry = new Entry(offset, partition + "/" + offset);
        events.add(new Event.Sent(++time, "p", partition, entry.value()));
        events.add(new Event.Acknowledged(++time, "p", partition, entry.value(), offset));
        poll("dirty", partition, entry);
        return entry;
    }

    private void show(String partition, Entry entry) {
        visible.computeIfAbsent(partition, p -> new ArrayList<>()).add(entry);
        poll("reader", partition, entry);
    }

    private void poll(String consumer, String partition, Entry entry) {
        events.add(new Event.Polled(++time, consumer, "", partition, List.of(entry)));
    }
}
