/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

/** A message that may wait for a force, such as one that truncates the log. See {@link AwaitingDisk}. */
interface DiskWork {}
