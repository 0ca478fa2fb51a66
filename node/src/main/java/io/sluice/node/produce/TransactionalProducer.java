/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.partition.Enrolment;
import io.sluice.log.batch.BatchBuilder;

/** The producer of one transaction. Each transaction has its own epoch (KIP-890), so its sequences start at 0 in every partition. */
public record TransactionalProducer(String transactionalId, long id, short epoch) implements ProducerIdentity {
    @Override
    public void stamp(BatchBuilder batch, int inRequest, int inPartition) {
        batch.producer(id, epoch, inPartition).transactional();
    }

    /** The transaction, as partitions and groups need it. */
    public Enrolment enrolment() {
        return new Enrolment(transactionalId, id, epoch, Enrolment.Mode.ADD);
    }
}
