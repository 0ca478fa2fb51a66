/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import io.sluice.actors.partition.TransactionMarker;
import io.sluice.log.ErrorCode;
import java.util.function.Consumer;

/** Ends transactions in the partitions that this node leads. Any thread may call it, and it does not block. */
@FunctionalInterface
public interface MarkerWriter {
    /** @param reply called once: with {@code NONE} when the marker is committed, or with the reason why it is not */
    void write(TransactionMarker marker, Consumer<ErrorCode> reply);
}
