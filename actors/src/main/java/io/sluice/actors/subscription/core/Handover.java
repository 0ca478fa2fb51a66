/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.core;

import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.log.batch.Record;
import java.util.List;

/** Decides in what form waiting records reach the subscriber. */
@FunctionalInterface
public interface Handover {
    Handover WHOLE = (batch, records) -> records;

    /**
     * The records to deliver now.
     *
     * @param batch what the records keep in memory
     * @return the same list, copies of its first records, or none if the subscriber has to wait
     */
    List<Record> take(DecodedBatch batch, List<Record> records);
}
