/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.leadership;

/**
 * The leader of a partition, as far as a node knows.
 *
 * @param brokerId -1 if nobody serves
 */
public record Leadership(int brokerId, int leaderEpoch) {
    public static final Leadership NONE = new Leadership(-1, -1);
}
