/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.publish;

import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Writes messages to the topics of their routes. Thread-safe, and no method blocks. The caller has checked the rights.
 *
 * <p>Each write has one result, which arrives on the given executor and never within the call. {@link Reason#SUCCESS}
 * means that the record is committed. {@link Reason#SERVER_UNAVAILABLE} means that nobody knows, so the client must send it
 * again. Any other code is a final refusal, and is valid in a PUBACK.
 */
public interface Publisher {
    /** Shares a batch with other connections. Messages for one partition are stored in the order of the calls. */
    void publish(Message message, Executor executor, Consumer<Reason> result);

    /** Writes a message that was refused for good to {@link io.sluice.mqtt.route.RefusedMessages#TOPIC}. */
    void keepRefused(Message message, Reason reason, Executor executor, Consumer<Reason> result);

    /** The partition that a message gets now. It is 0 while the topic is missing. */
    int partitionOf(Message message);

    /**
     * Writes a message unless the partition has this or a higher sequence number of the producer, which counts as success.
     *
     * @param producer a name that is unique in the cluster
     */
    void publishOnce(
            Message message, String producer, long sequence, int partition, Executor executor, Consumer<Reason> result);
}
