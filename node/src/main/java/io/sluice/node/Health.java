/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

/**
 * Whether clients should be sent to a node, at one moment: it is in the cluster, sees a majority of the voters, knows the newest metadata,
 * and every replica that is placed on it leads or follows and has caught up since the start. That the process lives is another matter, and not said here.
 *
 * @param state one line for people; what is missing where the node is not ready
 */
public record Health(boolean ready, String state) {
    public static Health ready(String state) {
        return new Health(true, state);
    }

    public static Health notYet(String state) {
        return new Health(false, state);
    }
}
