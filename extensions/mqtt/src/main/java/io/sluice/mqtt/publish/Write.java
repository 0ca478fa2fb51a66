/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.publish;

import io.sluice.mqtt.message.Reason;
import io.sluice.node.produce.ProducerRecord;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A record whose client waits for the result.
 *
 * @param bytes about what it takes on the heap
 */
record Write(ProducerRecord record, long bytes, Executor executor, Consumer<Reason> result) {
    private static final int OVERHEAD_BYTES = 250;
    private static final int HEADER_OVERHEAD_BYTES = 100;

    Write(ProducerRecord record, Executor executor, Consumer<Reason> result) {
        this(
                record,
                OVERHEAD_BYTES
                        + record.sizeMax()
                        + (long) HEADER_OVERHEAD_BYTES * record.headers().size(),
                executor,
                result);
    }
}
