/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The records of a request that go to one partition.
 *
 * @param request all records of the request
 * @param places of this partition's records among them, rising
 * @param producer null if the records have no sequence numbers
 * @param batchBytesMax of the topic
 */
record PartitionRecords(
        List<ProducerRecord> request, List<Integer> places, ProducerIdentity producer, long batchBytesMax, long nowMs) {
    /** @param lastAlone the last record gets a batch of its own, whose header then has its number */
    ByteBuffer batches(boolean lastAlone) {
        PartitionBatches batches = new PartitionBatches(batchBytesMax, nowMs, producer);
        for (int i = 0; i < places.size(); i++) {
            if (lastAlone && i == places.size() - 1) {
                batches.close();
            }
            int place = places.get(i);
            batches.add(place, request.get(place));
        }
        return batches.build();
    }

    PartitionRecords withoutFirst(int count) {
        return new PartitionRecords(request, places.subList(count, places.size()), producer, batchBytesMax, nowMs);
    }
}
