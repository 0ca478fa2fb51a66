/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.dispatch;

/**
 * A message that may make a partition wait for the disk, such as one that truncates its log. Only a {@link DiskThread}
 * processes it, so that other partitions and connections go on meanwhile.
 */
public interface DiskWork {}
