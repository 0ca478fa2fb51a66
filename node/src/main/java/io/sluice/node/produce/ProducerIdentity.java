/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.batch.BatchBuilder;

/** A producer whose batches carry its id and sequence numbers. */
public sealed interface ProducerIdentity permits IdempotentProducer, TransactionalProducer {
    /**
     * Writes the producer into the header of a new batch.
     *
     * @param inRequest the index of the batch's first record in the request
     * @param inPartition its index among the request's records for the same partition
     */
    void stamp(BatchBuilder batch, int inRequest, int inPartition);
}
