/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.LogView;
import java.util.List;

/** What a replica asks of another one, whatever their roles. */
public sealed interface RepairRequest {
    /**
     * Asks for the first batches of the range [from, to).
     *
     * @param epochs those of the sender's log from {@code from} on
     */
    record Read(long from, long to, List<LogView.EpochEnd> epochs, CompactionMarks marks) implements RepairRequest {}

    /** A fetch at this offset has brought a bad batch. The answer means nothing. */
    record Check(long offset) implements RepairRequest {}
}
