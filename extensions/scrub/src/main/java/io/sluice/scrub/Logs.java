/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** The replicas of a node, as the {@link Scrubber} sees them. No method blocks. */
interface Logs {
    /**
     * @param bytes how many the step has read
     * @param rest what remains of the replica after this segment; null while the segment needs further steps
     */
    record Step(long bytes, Remainder rest) {}

    /** The check of one segment. A step begins only when the one before it has ended. */
    interface Check {
        /** The last step completes when the replica knows the result. An IOException says why it can't be checked now. */
        CompletionStage<Step> next();

        /** Closes the segment's file. No step may be running. */
        void close();
    }

    List<Remainder> all();

    long bytes();

    /** The check of the replica's first segment, which has not begun. */
    Check check(Remainder replica);
}
