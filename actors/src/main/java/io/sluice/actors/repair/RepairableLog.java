/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.LogView;
import io.sluice.log.repair.SegmentCheck;
import io.sluice.log.repair.SegmentRepair;
import java.io.IOException;

/** A log as its repair uses it. The methods are those of {@link io.sluice.log.partition.PartitionLog}. */
public interface RepairableLog {
    LogView view();

    boolean mayHaveLostEnd();

    default CompactionMarks compactionMarks() throws IOException {
        return CompactionMarks.NONE;
    }

    SegmentCheck planCheck(long offset) throws IOException;

    boolean recordCheck(SegmentCheck check) throws IOException;

    SegmentRepair planRepair(long from) throws IOException;

    boolean applyRepair(SegmentRepair repair) throws IOException;

    void discardRepair(SegmentRepair repair) throws IOException;
}
