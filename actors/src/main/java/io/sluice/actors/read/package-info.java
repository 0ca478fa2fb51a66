/* SPDX-License-Identifier: Apache-2.0 */
/** What all readers of a partition do about damage: they check batches, tell the replica, and name the offsets. */
package io.sluice.actors.read;
