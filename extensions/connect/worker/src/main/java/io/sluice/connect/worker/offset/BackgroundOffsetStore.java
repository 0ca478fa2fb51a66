/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.offset;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.KafkaOffsetBackingStore;
import org.apache.kafka.connect.util.Callback;
import org.apache.kafka.connect.util.TopicAdmin;
import org.slf4j.LoggerFactory;

/**
 * The worker's own offset store, which reads its topic in the background. A source that crashes usually leaves a
 * transaction open there. Connect's store would delay the worker's start until that times out, although the source's
 * new task aborts it at once. Exactly-once tasks have stores of their own, so they don't wait for this one.
 */
public final class BackgroundOffsetStore extends KafkaOffsetBackingStore {
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();

    public BackgroundOffsetStore(Supplier<TopicAdmin> admin, Supplier<String> clientId, Converter keys) {
        super(admin, clientId, keys);
    }

    @Override
    public void start() {
        Thread loader = new Thread(this::load, "offset-loader");
        loader.setDaemon(true);
        loader.start();
    }

    private void load() {
        try {
            super.start();
            loaded.complete(null);
        } catch (RuntimeException e) {
            if (loaded.completeExceptionally(e)) {
                LoggerFactory.getLogger(BackgroundOffsetStore.class).error("The offsets can't be read", e);
                Runtime.getRuntime().exit(1);
            }
        }
    }

    /** A store that is still loading has written nothing, and ends with the process. */
    @Override
    public void stop() {
        loaded.cancel(false);
        if (!loaded.isCompletedExceptionally()) {
            super.stop();
        }
    }

    @Override
    public Future<Map<ByteBuffer, ByteBuffer>> get(Collection<ByteBuffer> keys) {
        loaded.join();
        return super.get(keys);
    }

    @Override
    public Future<Void> set(Map<ByteBuffer, ByteBuffer> values, Callback<Void> callback) {
        loaded.join();
        return super.set(values, callback);
    }

    @Override
    public Set<Map<String, Object>> connectorPartitions(String connector) {
        loaded.join();
        return super.connectorPartitions(connector);
    }
}
