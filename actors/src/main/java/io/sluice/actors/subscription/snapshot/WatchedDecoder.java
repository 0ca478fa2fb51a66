/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.log.batch.Record;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** Remembers whether a decoder could now do better with any record that it was given. Thread-safe. */
final class WatchedDecoder implements RecordDecoder {
    private final RecordDecoder decoder;
    /** The first result that may change is also the first that does. */
    private BooleanSupplier isCurrent = Decoded.FINAL;

    WatchedDecoder(RecordDecoder decoder) {
        this.decoder = decoder;
    }

    @Override
    public CompletionStage<Decoded> decode(String topic, List<Record> records, int maxBytes, Executor executor) {
        return decoder.decode(topic, records, maxBytes, executor).thenApply(this::watch);
    }

    private synchronized Decoded watch(Decoded decoded) {
        if (isCurrent == Decoded.FINAL || !decoded.isCurrent().getAsBoolean()) {
            isCurrent = decoded.isCurrent();
        }
        return decoded;
    }

    synchronized boolean isCurrent() {
        return isCurrent.getAsBoolean();
    }
}
