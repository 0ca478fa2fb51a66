/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.checker;

import io.sluice.system.checker.Event.Input;
import io.sluice.system.checker.Event.Outcome;
import io.sluice.system.checker.Event.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that each transaction is visible entirely or not at all, only after its commit, and together with its offsets. */
final class TransactionChecks {
    private record Source(String group, String partition) {}

    private final List<Event> events;
    private final List<Transaction> transactions;
    private final Map<String, SettledLog> logs;
    private final Findings findings;

    /** @param events sorted by time */
    TransactionChecks(List<Event> events, Map<String, SettledLog> logs, Findings findings) {
        this.events = events;
        this.logs = logs;
        this.findings = findings;
        this.transactions = all(Transaction.class).toList();
    }

    void check() {
        Map<String, Event> firstReads = firstReads();
        for (Transaction transaction : transactions) {
            checkVisibility(transaction, firstReads);
        }
        Map<Source, Long> committed = new HashMap<>();
        all(Event.CommitRead.class)
                .forEach(read -> committed.put(new Source(read.group(), read.partition()), read.offset()));
        outputs().forEach((source, outputs) -> checkOffsets(source, outputs, committed.getOrDefault(source, -1L)));
    }

    /** The values of all transactions that are not known to be committed. */
    Set<String> uncommittedValues() {
        return transactions.stream()
                .filter(transaction -> transaction.outcome() != Outcome.COMMITTED)
                .flatMap(transaction -> transaction.writes().keySet().stream())
                .collect(Collectors.toSet());
    }

    String summary() {
        if (transactions.isEmpty()) {
            return "";
        }
        Map<Outcome, Integer> outcomes = new TreeMap<>();
        transactions.forEach(transaction -> outcomes.merge(transaction.outcome(), 1, Integer::sum));
        long withOffsets =
                transactions.stream().filter(one -> !one.inputs().isEmpty()).count();
        return "; transactions: %s, %d with offsets".formatted(outcomes, withOffsets);
    }

    /** For each value, the first event that showed it to a consumer with {@code read_committed}. */
    private Map<String, Event> firstReads() {
        Set<String> exempt = all(Event.ReadsUncommitted.class)
                .map(Event.ReadsUncommitted::consumer)
                .collect(Collectors.toSet());
        Map<String, Event> reads = new HashMap<>();
        for (Event event : events) {
            if (event instanceof Event.Polled poll && !exempt.contains(poll.consumer())) {
                poll.entries().forEach(entry -> reads.putIfAbsent(entry.value(), event));
            } else if (event instanceof Event.ReadBack back) {
                back.entries().forEach(entry -> reads.putIfAbsent(entry.value(), event));
            }
        }
        return reads;
    }

    private void checkVisibility(Transaction transaction, Map<String, Event> firstReads) {
        boolean visible = isVisible(transaction);
        boolean aborted =
                transaction.outcome() == Outcome.ABORTED || (transaction.outcome() == Outcome.UNKNOWN && !visible);
        transaction.writes().forEach((value, partition) -> {
            if (visible && !logs.get(partition).contains(value)) {
                findings.add(
                        AnomalyKind.TORN_TRANSACTION,
                        partition,
                        value + " is missing from the " + transaction,
                        Set.of(value));
            }
            Event read = firstReads.get(value);
            if (read != null && (aborted || read.at() < transaction.at())) {
                findings.add(
                        aborted ? AnomalyKind.ABORTED_READ : AnomalyKind.DIRTY_READ,
                        partition,
                        "%s was read at %s and belongs to the %s"
                                .formatted(value, Event.seconds(read.at()), transaction),
                        Set.of(value));
            }
        });
    }

    private boolean isVisible(Transaction transaction) {
        return transaction.writes().entrySet().stream()
                .anyMatch(write -> logs.get(write.getValue()).contains(write.getKey()));
    }

    /** For each offset of each source, the visible transactions that have consumed it. */
    private Map<Source, Map<Long, List<Transaction>>> outputs() {
        Map<Source, Map<Long, List<Transaction>>> outputs = new HashMap<>();
        for (Transaction transaction : transactions) {
            for (Input input : transaction.inputs()) {
                var ofSource =
                        outputs.computeIfAbsent(new Source(input.group(), input.partition()), s -> new HashMap<>());
                if (isVisible(transaction)) {
                    for (long offset = input.from(); offset < input.to(); offset++) {
                        ofSource.computeIfAbsent(offset, o -> new ArrayList<>(1))
                                .add(transaction);
                    }
                }
            }
        }
        return outputs;
    }

    /** Each record below the group's final offset must have one output, and all other records none. */
    private void checkOffsets(Source source, Map<Long, List<Transaction>> outputs, long committed) {
        logs.get(source.partition()).entries().forEach((offset, value) -> {
            List<Transaction> found = outputs.getOrDefault(offset, List.of());
            if (found.size() != (offset < committed ? 1 : 0)) {
                AnomalyKind kind = switch (found.size()) {
                    case 0 -> AnomalyKind.OFFSET_WITHOUT_OUTPUT;
                    case 1 -> AnomalyKind.OUTPUT_WITHOUT_OFFSET;
                    default -> AnomalyKind.PROCESSED_TWICE;
                };
                findings.add(
                        kind,
                        source.partition(),
                        "group %s is at %d, and the output of offset %d is %s"
                                .formatted(source.group(), committed, offset, found),
                        Set.of(value));
            }
        });
    }

    private <E extends Event> Stream<E> all(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast);
    }
}
