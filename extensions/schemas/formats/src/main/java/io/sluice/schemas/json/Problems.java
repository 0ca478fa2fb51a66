/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import java.util.ArrayList;
import java.util.List;

/** Why a reader does not cover a writer. Most belong to branches that were only tried, so text is made on demand. */
final class Problems {
    private static final int COUNT_MAX = 10;
    private static final int PATH_MAX = 300;

    /** Either a message, or the way to one. */
    private record Problem(Pointer at, Problem inner, String message, List<Object> arguments) {}

    private final List<Problem> found = new ArrayList<>();

    /** A place relative to the schemas that are compared. */
    static Pointer here() {
        return Pointer.of("");
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    /** @param message has {@code %s} for each argument */
    Problems add(Pointer at, String message, Object... arguments) {
        keep(new Problem(at, null, message, List.of(arguments)));
        return this;
    }

    Problems addAll(Pointer at, Problems inner) {
        inner.found.forEach(problem -> keep(new Problem(at, problem, "", List.of())));
        return this;
    }

    private void keep(Problem problem) {
        if (found.size() < COUNT_MAX) {
            found.add(problem);
        }
    }

    List<String> lines() {
        return found.stream().map(Problems::line).distinct().toList();
    }

    private static String line(Problem outermost) {
        Problem problem = outermost;
        StringBuilder path = new StringBuilder("#").append(problem.at());
        while (problem.inner() != null) {
            problem = problem.inner();
            path.append(problem.at());
            if (path.length() > PATH_MAX) {
                path.replace(PATH_MAX / 2, path.length() - PATH_MAX / 2, "...");
            }
        }
        return path + ": "
                + problem.message()
                        .formatted(
                                problem.arguments().stream().map(Values::brief).toArray());
    }
}
