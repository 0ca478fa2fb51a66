/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A guard's decision about a request, or about a part of it.
 *
 * @param runsHandler false if nothing is left for the handler; the edits then fill an empty response
 * @param edits add the denied items to the response, and remove from it what the client may not see
 * @param <R> the response, or its part
 */
record Verdict<R>(boolean runsHandler, List<Consumer<R>> edits) {
    static <R> Verdict<R> pass() {
        return new Verdict<>(true, List.of());
    }

    static <R> Verdict<R> passAndEdit(Consumer<R> edit) {
        return new Verdict<>(true, List.of(edit));
    }

    static <R> Verdict<R> refuse(Consumer<R> answer) {
        return new Verdict<>(false, List.of(answer));
    }

    /** Passes the whole request, or refuses it if there is a denial. */
    static <R> Verdict<R> whole(Optional<Denial> denial, BiConsumer<R, Denial> answer) {
        return denial.isEmpty() ? pass() : refuse(response -> answer.accept(response, denial.get()));
    }

    /**
     * Removes the denied items from a request, and inserts their answers into the response at the same positions.
     *
     * @param <I> an item of the request
     * @param <A> its answer
     */
    static <I, A, R> Verdict<R> each(
            Collection<I> items,
            Function<I, Optional<Denial>> check,
            BiFunction<I, Denial, A> answer,
            Function<R, Collection<A>> answers) {
        List<Optional<A>> refusals = new ArrayList<>(items.size());
        boolean anyDenied = items.removeIf(item -> {
            Optional<A> refusal = check.apply(item).map(denial -> answer.apply(item, denial));
            refusals.add(refusal);
            return refusal.isPresent();
        });
        return anyDenied
                ? new Verdict<>(!items.isEmpty(), List.of(response -> merge(refusals, answers.apply(response))))
                : pass();
    }

    private static <A> void merge(List<Optional<A>> refusals, Collection<A> answers) {
        Iterator<A> served = List.copyOf(answers).iterator();
        // After clear(), Kafka's keyed collections would refuse to take the same elements again.
        answers.removeIf(answer -> true);
        for (Optional<A> refusal : refusals) {
            if (refusal.isPresent()) {
                answers.add(refusal.get());
            } else if (served.hasNext()) {
                answers.add(served.next());
            }
        }
        served.forEachRemaining(answers::add);
    }

    /** Edits the handler's response before the denied items are added. */
    Verdict<R> editServed(Consumer<R> edit) {
        return new Verdict<>(
                runsHandler, Stream.concat(Stream.of(edit), edits.stream()).toList());
    }

    /** Decides on the content of each remaining item. The handler must answer these items one by one, in order. */
    <I, A> Verdict<R> within(List<I> items, Function<I, Verdict<A>> decide, Function<R, List<A>> answers) {
        List<Verdict<A>> verdicts = items.stream().map(decide).toList();
        return editServed(response -> {
            Iterator<Verdict<A>> next = verdicts.iterator();
            answers.apply(response).forEach(answer -> next.next().applyTo(answer));
        });
    }

    R applyTo(R response) {
        edits.forEach(edit -> edit.accept(response));
        return response;
    }
}
