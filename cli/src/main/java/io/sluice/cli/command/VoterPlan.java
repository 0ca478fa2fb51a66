/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** Checks the voters that a user wants, and orders the steps to them so that a majority runs after each. */
final class VoterPlan {
    private static final int VOTERS_MAX = 5;

    private VoterPlan() {}

    record Step(boolean adds, int node) {}

    static void requireWellFormed(List<Integer> target) {
        if (Set.copyOf(target).size() < target.size()) {
            throw CommandFailure.usage("name each voter only once");
        }
        if (target.isEmpty() || target.size() > VOTERS_MAX) {
            throw CommandFailure.usage("name 1 to " + VOTERS_MAX + " voters, not " + target.size());
        }
    }

    /** Missing voters go first, since they only raise the majority. The controller goes last, to save elections. */
    static List<Step> steps(List<Integer> voters, int controller, List<Integer> target, ClusterNodes nodes) {
        Deque<Integer> joining = new ArrayDeque<>(target);
        joining.removeAll(voters);
        for (int node : joining) {
            if (nodes.get(node).isFenced()) {
                throw CommandFailure.failed("node " + node + " is missing: start it before it becomes a voter");
            }
        }
        if (target.stream().filter(nodes::runs).count() <= target.size() / 2) {
            throw CommandFailure.failed("a majority of the new voters must run; missing: "
                    + ClusterNodes.inWords(
                            target.stream().filter(node -> !nodes.runs(node)).toList()));
        }
        Deque<Integer> leaving = new ArrayDeque<>(voters.stream()
                .filter(node -> !target.contains(node))
                .sorted(Comparator.comparing(nodes::runs).thenComparing(node -> node == controller))
                .toList());
        List<Step> steps = new ArrayList<>();
        while (!joining.isEmpty() || !leaving.isEmpty()) {
            boolean removes = leaving.size() > joining.size() || (!leaving.isEmpty() && !nodes.runs(leaving.peek()));
            steps.add(removes ? new Step(false, leaving.remove()) : new Step(true, joining.remove()));
        }
        return steps;
    }
}
