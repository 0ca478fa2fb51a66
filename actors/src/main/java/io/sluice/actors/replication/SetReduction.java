/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import java.util.Collection;
import java.util.List;

/**
 * Which voters a partition goes on with when some are missing. The controller of the metadata decides by it; docs/internals/replication.md, "Missing replicas", has the argument.
 *
 * <pre>
 *   voters 1 2 3, in force       3 is missing       ->  1 2
 *   voters 1 2, in force         2 is missing       ->  1
 *   voters 1 2, not in force     2 is missing       ->  what there was before, if those can go on
 * </pre>
 *
 * <p>Rules have no state. A test replaces them by plausible mistakes, each of which the simulation finds.
 */
public class SetReduction {
    /**
     * The voters of the next version; the present ones if there is nothing to change, or nothing that helps.
     *
     * @param before voters of the version before, as long as nobody knows whether the present one is in force; empty once it is
     * @param standing trusted voters that answer whoever leads, or tries to: that acknowledge, or have promised
     * @param missing voters that the partition shall go on without
     */
    public List<Integer> next(
            List<Integer> voters, List<Integer> before, Collection<Integer> standing, Collection<Integer> missing) {
        if (!missing.stream().anyMatch(voters::contains)) {
            return voters;
        } else if (!isInForce(before)) {
            return takesBack(voters, before, standing) ? before : voters;
        }
        for (int gone : missing) {
            List<Integer> rest = voters.stream().filter(voter -> voter != gone).toList();
            if (rest.size() < voters.size() && canGoOn(rest, standing)) {
                return rest;
            }
        }
        return voters;
    }

    /** Only then has a quorum of these voters all that older ones have committed. */
    boolean isInForce(List<Integer> before) {
        return before.isEmpty();
    }

    /**
     * A change that can't come into force may be taken back: older and newer voters are the same then, and majorities of both share a replica with those of
     * the voters between.
     */
    private boolean takesBack(List<Integer> voters, List<Integer> before, Collection<Integer> standing) {
        return !canGoOn(voters, standing) && canGoOn(before, standing);
    }

    /** Without a majority of the rest that answers, all would wait for others than now, which helps nobody. */
    boolean canGoOn(List<Integer> voters, Collection<Integer> standing) {
        return voters.stream().filter(standing::contains).count() > voters.size() / 2;
    }
}
