/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import java.lang.reflect.Field;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.internals.TransactionManager;

/**
 * The two transaction protocols (KIP-890). The Java producer implements both, but has no setting to choose one: it follows the cluster's
 * {@code transaction.version}. To use both in one cluster, this class hides that feature from some producers.
 */
enum Protocol {
    OLD,
    NEW;

    /** Initializes the transactions of a new producer and checks that it uses this protocol. */
    void initTransactions(KafkaProducer<?, ?> producer) {
        try {
            var manager = (TransactionManager)
                    field(KafkaProducer.class, "transactionManager").get(producer);
            if (this == OLD) {
                field(TransactionManager.class, "latestFinalizedFeaturesEpoch").setLong(manager, Long.MAX_VALUE);
            }
            producer.initTransactions();
            if (manager.isTransactionV2Enabled() != (this == NEW)) {
                throw new IllegalStateException("the producer does not use the protocol " + this);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("can't select the protocol in this version of kafka-clients", e);
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
