/* SPDX-License-Identifier: Apache-2.0 */
/** The topologies and tasks of streams groups (KIP-1071), and the pure functions that plan and assign them. */
package io.sluice.actors.group.streams;
