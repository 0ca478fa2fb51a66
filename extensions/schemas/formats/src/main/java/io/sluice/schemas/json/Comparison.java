/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One check of compatibility. It remembers the verdict for each pair of shapes. A pair counts as compatible until it is
 * found not to be, and then the pairs that relied on it are judged again. So recursion ends, and a pair that is too
 * deep for the stack can wait in a queue.
 */
final class Comparison {
    private static final int RECURSION_MAX = 32;

    /** A pair stays in memory. */
    private static final int STEPS_PER_PAIR = 8;

    private record Pair(Shape writer, Shape reader) {}

    private static final class Verdict {
        final Pair pair;
        final List<Verdict> dependents = new ArrayList<>();
        Problems problems = new Problems();

        Verdict(Pair pair) {
            this.pair = pair;
        }
    }

    final Steps steps;
    final Shapes shapes;

    private final Map<Pair, Verdict> verdicts = new HashMap<>();
    private final Deque<Verdict> inProgress = new ArrayDeque<>();
    private final Set<Verdict> pending = new LinkedHashSet<>();
    private final CombinationRules combinations;
    private final TypeRules types;

    Comparison(boolean lenient, Steps steps) {
        this.steps = steps;
        shapes = new Shapes(steps);
        combinations = new CombinationRules(this);
        types = new TypeRules(this, new ObjectRules(this, lenient));
    }

    List<String> run(Subschema writer, Subschema reader) {
        while (compare(writer, reader).isEmpty() && !pending.isEmpty()) {
            Verdict next = pending.iterator().next();
            pending.remove(next);
            if (next.problems.isEmpty()) {
                judge(next);
            }
        }
        return compare(writer, reader).lines();
    }

    boolean fits(Shape writer, Shape reader) {
        return compare(writer, reader).isEmpty();
    }

    Problems compare(Subschema writer, Subschema reader) {
        return compare(shapes.of(writer), shapes.of(reader));
    }

    /** Do not change the result. */
    Problems compare(Shape writer, Shape reader) {
        steps.take(1);
        if (writer.is(Shape.Kind.NOTHING) || reader.is(Shape.Kind.ANYTHING)) {
            return new Problems();
        }
        Pair pair = new Pair(writer, reader);
        Verdict verdict = verdicts.get(pair);
        if (verdict == null) {
            steps.take(STEPS_PER_PAIR);
            verdict = new Verdict(pair);
            verdicts.put(pair, verdict);
            if (inProgress.size() < RECURSION_MAX) {
                judge(verdict);
            } else {
                pending.add(verdict);
            }
        }
        if (verdict.problems.isEmpty() && !inProgress.isEmpty()) {
            verdict.dependents.add(inProgress.peek());
        }
        return verdict.problems;
    }

    private void judge(Verdict verdict) {
        Shape writer = verdict.pair.writer();
        Shape reader = verdict.pair.reader();
        inProgress.push(verdict);
        verdict.problems = writer.isUnion() || writer.isIntersection() || reader.isUnion() || reader.isIntersection()
                ? combinations.compare(writer, reader)
                : types.compare(writer, reader);
        inProgress.pop();
        if (!verdict.problems.isEmpty()) {
            pending.addAll(verdict.dependents);
        }
    }
}
