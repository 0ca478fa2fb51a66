/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import java.util.List;
import java.util.function.BiFunction;

/** The rules of compatibility where a side is a union or an intersection. */
final class CombinationRules {
    private final Comparison comparison;

    CombinationRules(Comparison comparison) {
        this.comparison = comparison;
    }

    Problems compare(Shape writer, Shape reader) {
        comparison.steps.take((long) parts(writer).size() + parts(reader).size());
        Problems problems = compareLists(writer, reader);
        return problems.isEmpty() || becameBranch(writer, reader) || becamePart(writer, reader)
                ? new Problems()
                : problems;
    }

    private Problems compareLists(Shape writer, Shape reader) {
        if (writer.is(Shape.Kind.ALL_OF) && reader.isUnion() && !reader.is(Shape.Kind.ONE_OF)) {
            return parts(writer).size() <= parts(reader).size()
                    ? keepsBranches(writer, parts(writer), parts(reader))
                    : addsNoCondition(reader, parts(writer), parts(reader));
        } else if (reader.is(Shape.Kind.ONE_OF) && (writer.is(Shape.Kind.ANY_OF) || writer.is(Shape.Kind.ALL_OF))) {
            return new Problems()
                    .add(
                            Problems.here(),
                            "the writer has %s, but the reader's oneOf refuses a value that fits several branches. Use anyOf",
                            writer.kind().word);
        } else if (reader.isIntersection() || (writer.isIntersection() && !reader.isUnion())) {
            return addsNoCondition(reader, conditions(writer), conditions(reader));
        }
        return keepsBranches(writer, branches(writer), branches(reader));
    }

    /** It is not enough that the branch covers one part of an allOf: these lists are matched. */
    private boolean becameBranch(Shape writer, Shape reader) {
        return reader.isUnion()
                && parts(reader).stream()
                        .filter(branch -> !writer.is(Shape.Kind.ALL_OF) || branch.isIntersection())
                        .anyMatch(branch -> comparison.fits(writer, branch));
    }

    private boolean becamePart(Shape writer, Shape reader) {
        return writer.isIntersection()
                && parts(writer).stream()
                        .filter(part -> !reader.isUnion() || part.isUnion() || writer.is(Shape.Kind.ASPECTS))
                        .anyMatch(part -> comparison.fits(part, reader));
    }

    private Problems keepsBranches(Shape writer, List<Shape> written, List<Shape> read) {
        return match(
                writer,
                written,
                read,
                comparison::compare,
                "the writer allows %s, for which the reader has no branch of its own. Give the reader such a branch");
    }

    private Problems addsNoCondition(Shape reader, List<Shape> written, List<Shape> read) {
        return match(
                reader,
                read,
                written,
                (condition, known) -> comparison.compare(known, condition),
                "the reader demands %s, for which the writer has no condition of its own. Remove it from the reader");
    }

    private Problems match(
            Shape owner,
            List<Shape> seekers,
            List<Shape> candidates,
            BiFunction<Shape, Shape, Problems> compare,
            String message) {
        Matching matching = new Matching(
                seekers,
                candidates,
                (seeker, other) -> compare.apply(seeker, other).isEmpty());
        Problems problems = new Problems();
        matching.firstUnmatched().ifPresent(index -> {
            Shape seeker = seekers.get(index);
            boolean listed = seekers.size() > 1 && !owner.is(Shape.Kind.ASPECTS) && !owner.is(Shape.Kind.TYPES);
            Pointer at = listed ? Problems.here().to(owner.kind().word).to(index) : Problems.here();
            // A candidate of the same kind is probably the edited branch, and its problems are more precise.
            List<Shape> similar = matching.freeCandidates()
                    .filter(other -> other.is(seeker.kind()))
                    .limit(2)
                    .toList();
            if (similar.size() != 1) {
                problems.add(at, message, seeker);
            }
            if (!similar.isEmpty()) {
                problems.addAll(at, compare.apply(seeker, similar.get(0)));
            }
        });
        return problems;
    }

    private List<Shape> branches(Shape shape) {
        return shape.isUnion() ? parts(shape) : List.of(shape);
    }

    private List<Shape> conditions(Shape shape) {
        return shape.isIntersection() ? parts(shape) : List.of(shape);
    }

    private List<Shape> parts(Shape shape) {
        return comparison.shapes.parts(shape);
    }
}
