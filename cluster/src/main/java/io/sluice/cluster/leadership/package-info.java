/* SPDX-License-Identifier: Apache-2.0 */
/** Finds the leader of a partition, waits for one, and elects the preferred one. */
package io.sluice.cluster.leadership;
