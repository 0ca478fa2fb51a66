/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group;

import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareStates;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What the coordinators of consumer and share groups use of their node.
 *
 * @param cluster returns the latest metadata
 * @param assignments computes the targets of large groups
 * @param regexes matches regular expressions; separate, so that an expensive one delays no assignment
 * @param term of the coordinator that uses this environment
 */
public record GroupEnvironment(
        EpochSettings settings,
        Supplier<ClusterView> cluster,
        ShareStates shareStates,
        Executor assignments,
        Executor regexes,
        CoordinatorTerm term) {
    /** For coordinators that serve classic groups only. It has no topics, so it needs no share state. */
    public static final GroupEnvironment WITHOUT_TOPICS =
            new GroupEnvironment(EpochSettings.DEFAULTS, () -> ClusterView.EMPTY, null, Runnable::run, Runnable::run);

    /** The environment of a node, which belongs to no coordinator yet. */
    public GroupEnvironment(
            EpochSettings settings,
            Supplier<ClusterView> cluster,
            ShareStates shareStates,
            Executor assignments,
            Executor regexes) {
        this(settings, cluster, shareStates, assignments, regexes, CoordinatorTerm.UNKNOWN);
    }

    public GroupEnvironment in(CoordinatorTerm coordinator) {
        return new GroupEnvironment(settings, cluster, shareStates, assignments, regexes, coordinator);
    }
}
