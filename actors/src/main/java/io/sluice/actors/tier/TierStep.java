/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import java.io.IOException;

/** Work that waits for the store. It runs on a thread of the transfers, and touches no state of the partition. */
@FunctionalInterface
public interface TierStep {
    /** What the partition's actor does with the result. No appends may be prepared. */
    @FunctionalInterface
    interface Completion {
        void apply() throws IOException;
    }

    Completion run() throws IOException;
}
