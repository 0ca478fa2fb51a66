/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.log.batch.Record;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** Replaces stored keys and values with what readers and their filters see. Equal decoders share their results. Thread-safe. */
public interface RecordDecoder {
    /** Leaves the records as they are stored. */
    RecordDecoder NONE = (topic, records, maxBytes, executor) ->
            CompletableFuture.completedFuture(new Decoded(records, 0, Decoded.FINAL));

    /** The list of headers of a decoded record implements this, because {@link Record} has no other place for it. */
    interface Attempt {
        /** Whether the key or the value could not be decoded for now, so that no filter can judge it. */
        boolean isUndecided();

        /** An empty list of headers that only tells what became of the key. */
        default List<Record.Header> ofKeyOnly() {
            return List.of();
        }

        /** The memory that it takes besides the headers, which are no views of a stored batch. */
        default int annotationBytes() {
            return 0;
        }
    }

    /**
     * The first records of a list, in their new form.
     *
     * @param bytes of the memory that was allocated for their contents
     * @param isCurrent false as soon as another attempt may have a better result
     */
    record Decoded(List<Record> records, int bytes, BooleanSupplier isCurrent) {
        /** Stands for a result that no other attempt can improve. */
        public static final BooleanSupplier FINAL = () -> true;
    }

    /**
     * Stops after the record that reaches {@code maxBytes}, because a few stored bytes can stand for many.
     *
     * @param executor does the work
     */
    CompletionStage<Decoded> decode(String topic, List<Record> records, int maxBytes, Executor executor);
}
