/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.runtime.errors.DeadLetterQueueReporter;

/** Removes secrets from the errors in the headers of dead letters. It is the serializer for values of all tasks. */
public final class RedactedDeadLetters extends ByteArraySerializer {
    /** Kafka creates a serializer from its name and from text, so the worker's secrets have no other way here. */
    static final AtomicReference<KnownSecrets> SECRETS = new AtomicReference<>();

    @Override
    public byte[] serialize(String topic, Headers headers, byte[] value) {
        redact(headers, DeadLetterQueueReporter.ERROR_HEADER_EXCEPTION_MESSAGE);
        redact(headers, DeadLetterQueueReporter.ERROR_HEADER_EXCEPTION_STACK_TRACE);
        return value;
    }

    private static void redact(Headers headers, String name) {
        Header header = headers.lastHeader(name);
        if (header != null && header.value() != null) {
            String error = new String(header.value(), UTF_8);
            String shown = SECRETS.get().hide(error);
            if (!shown.equals(error) && isNewDeadLetter()) {
                headers.remove(name).add(name, shown.getBytes(UTF_8));
            }
        }
    }

    /** A mirror must copy the dead letters of another cluster as they are. */
    private static boolean isNewDeadLetter() {
        String reporter = DeadLetterQueueReporter.class.getName();
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(reporter)));
    }
}
