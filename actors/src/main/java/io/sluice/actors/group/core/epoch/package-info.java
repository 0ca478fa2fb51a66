/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Consumer groups (KIP-848), share groups (KIP-932) and streams groups (KIP-1071). In each, a change raises the group epoch, the coordinator computes a target assignment for that
 * epoch, and each member moves to its target through heartbeats. {@link io.sluice.actors.group.core.epoch.EpochGroups} is the entry point.
 */
package io.sluice.actors.group.core.epoch;
