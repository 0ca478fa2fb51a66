/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.ErrorCode;
import java.util.List;

/** How a transaction has ended. {@code next} is the producer of the following one. */
public sealed interface TransactionOutcome {
    /** @param results in the order of the records; null if an earlier attempt wrote them */
    record Committed(TransactionalProducer next, List<RecordResult> results) implements TransactionOutcome {}

    record Aborted(TransactionalProducer next, ProduceException reason) implements TransactionOutcome {}

    /** The coordinator did not say: the producer is fenced, or the same transaction must be tried again. */
    record Unknown(ErrorCode error) implements TransactionOutcome {}
}
