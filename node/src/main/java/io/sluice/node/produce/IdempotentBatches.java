/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.producer.ProducerStates;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Several batches of an {@link IdempotentProducer} on their way into one partition. They go together; but what comes again after a leader was lost may be there in part, for only its first
 * batches were on other replicas. Then they go one by one: what is there is told as that, and what is missing is written.
 *
 * <pre>
 *   all together --- written, or all there in one piece ------------------------> done
 *        |
 *        +--- some are there, or were before the last five ---> one by one -----> done, or what is wrong with the first that is refused
 * </pre>
 *
 * The next one goes only once the one before is known to be written: a log never has a later record of the producer without the earlier ones.
 */
public final class IdempotentBatches {
    private final Function<ByteBuffer, CompletionStage<AppendResult>> log;
    private final List<ByteBuffer> batches;
    private final List<AppendOutcome.Batch> written = new ArrayList<>();

    private IdempotentBatches(Function<ByteBuffer, CompletionStage<AppendResult>> log, List<ByteBuffer> batches) {
        this.log = log;
        this.batches = batches;
    }

    /** Whether these are more than one batch, of a producer that chose its own name. */
    private static boolean areSeveral(ByteBuffer batches) {
        int at = batches.position();
        return batches.remaining() > BatchHeader.SIZE
                && BatchHeader.producerId(batches, at) >= ProducerStates.FIRST_NAMED_ID
                && BatchHeader.sizeInBytes(batches, at) < batches.remaining();
    }

    /** @param log always answers. Other producers' batches go to it once, as they are */
    static CompletionStage<AppendOutcome> append(
            Function<ByteBuffer, CompletionStage<AppendResult>> log, ByteBuffer batches) {
        if (!areSeveral(batches)) {
            return log.apply(batches).thenApply(AppendOutcome::of);
        }
        List<ByteBuffer> each = split(batches);
        return log.apply(batches.duplicate())
                .thenCompose(result -> mayBeThereInPart(result, each)
                        ? new IdempotentBatches(log, each).next(0)
                        : CompletableFuture.completedFuture(AppendOutcome.of(result)));
    }

    /** The single batches. Bytes that are not a whole batch end up in the last one. */
    public static List<ByteBuffer> split(ByteBuffer batches) {
        List<ByteBuffer> each = new ArrayList<>();
        int at = batches.position();
        while (at < batches.limit()) {
            int left = batches.limit() - at;
            long stated = left < BatchHeader.SIZE ? left : BatchHeader.sizeInBytes(batches, at);
            int size = stated < BatchHeader.SIZE ? left : (int) Math.min(left, stated);
            each.add(batches.slice(at, size));
            at += size;
        }
        return each;
    }

    private static boolean mayBeThereInPart(AppendResult result, List<ByteBuffer> batches) {
        if (result instanceof AppendResult.Duplicate duplicate) {
            long records =
                    batches.stream().mapToLong(IdempotentBatches::records).sum();
            return duplicate.lastOffset() - duplicate.baseOffset() + 1 != records;
        }
        return result instanceof AppendResult.Rejected rejected
                && (rejected.error() == ErrorCode.DUPLICATE_SEQUENCE_NUMBER
                        || rejected.error() == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    private static int records(ByteBuffer batch) {
        return BatchHeader.recordCount(batch, 0);
    }

    private CompletionStage<AppendOutcome> next(int index) {
        if (index == batches.size()) {
            return CompletableFuture.completedFuture(AppendOutcome.inBatches(written));
        }
        ByteBuffer batch = batches.get(index);
        int records = records(batch);
        return log.apply(batch.duplicate()).thenCompose(result -> {
            AppendOutcome one = AppendOutcome.of(result);
            if (one.failure() != null) {
                boolean inPart =
                        one.failure().isRetriable() && !written.stream().allMatch(AppendOutcome.Batch::duplicate);
                return CompletableFuture.completedFuture(inPart ? writtenInPart(one.failure()) : one);
            }
            written.add(new AppendOutcome.Batch(records, one.baseOffset(), one.duplicate()));
            return next(index + 1);
        });
    }

    private static AppendOutcome writtenInPart(ProduceException failure) {
        return AppendOutcome.refused(new ProduceException(
                ErrorCode.REQUEST_TIMED_OUT,
                "The first records are written. The rest failed: " + failure.getMessage()));
    }
}
