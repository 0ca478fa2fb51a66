/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.dispatch;

/** A message that may be too much work for a {@link PartitionCaller}. Other messages count as small. */
public interface Weighed {
    /** Whether only a thread of the dispatcher may process it. */
    boolean isLarge();
}
