/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.coordinator;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.repair.Repairs;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a partition's log into a shard. All that was in the log when loading began is read, and only what is committed: {@link #load} stops at the high
 * watermark, and goes on from there when it is called again. Blocks on the disk. This class is not thread-safe.
 */
final class ShardLoader<E, S extends Shard<E>> {
    private static final Logger log = LoggerFactory.getLogger(ShardLoader.class);

    private final PartitionHandle partition;
    private final S shard;
    private final int bufferBytes;
    private final long beganMs;
    private final long end;
    private final LogReplay<E> replay;

    ShardLoader(PartitionHandle partition, EventFormat<E> format, S shard, int bufferBytes, long beganMs) {
        this.beganMs = beganMs;
        this.partition = partition;
        this.shard = shard;
        this.bufferBytes = bufferBytes;
        LogView view = partition.view();
        this.end = view.logEndOffset();
        this.replay = new LogReplay<>(partition.partition().toString(), format, shard, view.logStartOffset());
    }

    S shard() {
        return shard;
    }

    /** The next offset to read. */
    long offset() {
        return replay.offset();
    }

    long beganMs() {
        return beganMs;
    }

    long events() {
        return replay.events();
    }

    /** Reads as far as the high watermark. Answers whether everything is read. */
    boolean load() throws IOException {
        for (long offset = offset(); offset < end; offset = offset()) {
            LogView view = partition.view();
            if (offset >= view.highWatermark()) {
                return false;
            }
            try {
                VerifiedBatches piece = view.readVerified(offset, view.highWatermark(), bufferBytes);
                replay.replay(piece.batches());
                replay.skipTo(piece.endOffset());
            } catch (IOException unreadable) {
                partition.suspect(Repairs.placeOf(unreadable, offset));
                throw unreadable;
            }
        }
        if (replay.skipped() > 0) {
            log.warn(
                    "Skipped records of an unknown type or version partition={} records={}",
                    partition.partition(),
                    replay.skipped());
        }
        return true;
    }
}
