/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import io.sluice.sql.merge.PartitionQueue;
import io.sluice.sql.merge.Watermark;
import io.sluice.sql.source.SourceRow;
import java.util.Map;

/** The rows of all sources of a query, in the order in which its one task takes them. The task's thread uses it. */
public interface Input {
    /** Each record of this topic gives the task a turn. */
    String taskTopic();

    /** Goes to the last commit. The readers are given by their topics. */
    void open(Map<String, PartitionQueue.Reader> readers);

    /** The next row, or null if there is none for now. */
    SourceRow peek();

    /** The time that the partition of the next row has reached. */
    long partitionTime();

    /** The next row has been processed. */
    void remove();

    Watermark watermark();

    /**
     * @param emitted the last watermark for which all results have been written
     * @return whether the task should commit now, and not wait for its interval
     */
    boolean endTurn(Watermark emitted);

    /** Whether all that is known to exist has been processed. */
    boolean isIdle();

    void close();
}
