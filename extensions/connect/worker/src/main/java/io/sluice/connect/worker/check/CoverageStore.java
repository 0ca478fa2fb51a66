/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetBackingStore;

/**
 * Keeps each source's {@link Coverage} in Connect's topic of offsets. The key has the form of an offset's, with a name
 * that no connector can have, so Connect neither shows it nor complains of it.
 *
 * <pre>
 *   [" coverage", {"connector": "shop"}]  {"filters": {"table.include.list": "..."}, "tables": {"public.stock": true}}
 * </pre>
 */
final class CoverageStore {
    /** A read waits for open transactions, and that of a killed task lasts for a minute. */
    private static final int TIMEOUT_SECONDS = 120;

    private final ObjectMapper json = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private final OffsetBackingStore offsets;

    CoverageStore(OffsetBackingStore offsets) {
        this.offsets = offsets;
    }

    Optional<Coverage> read(String connector) {
        try {
            ByteBuffer key = key(connector);
            ByteBuffer value = await(offsets.get(List.of(key))).get(key);
            return value == null
                    ? Optional.empty()
                    : Optional.of(json.readValue(new ByteBufferBackedInputStream(value.duplicate()), Coverage.class));
        } catch (IOException e) {
            throw new ConnectException("The list of copied tables can't be read: " + e.getMessage(), e);
        }
    }

    void write(String connector, Coverage coverage) {
        try {
            await(offsets.set(Map.of(key(connector), bytes(coverage)), (error, result) -> {}));
        } catch (IOException e) {
            throw new ConnectException("The list of copied tables can't be stored: " + e.getMessage(), e);
        }
    }

    private ByteBuffer key(String connector) throws IOException {
        return bytes(List.of(" coverage", Map.of("connector", connector)));
    }

    private ByteBuffer bytes(Object value) throws IOException {
        return ByteBuffer.wrap(json.writeValueAsBytes(value));
    }

    private static <T> T await(Future<T> future) throws IOException {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(e);
        }
    }
}
