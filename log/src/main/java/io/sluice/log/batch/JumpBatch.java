/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.batch;

import java.nio.ByteBuffer;

/**
 * An empty batch at the first or the last offset that a restore jumps over in a local log. Unlike all other empty
 * batches, it has a time: that of the restore. It begins a segment on every replica, and compaction keeps it.
 *
 * <pre>
 *   | restored records | first |       no batches       | last, new records |
 * </pre>
 *
 * The segment of the first one keeps old positions in range after the restored records have expired. The last one takes
 * a reader to the end of the log.
 */
public final class JumpBatch {
    private JumpBatch() {}

    public static ByteBuffer of(long timeMs) {
        return BatchBuilder.create()
                .lastOffset(0)
                .baseTimestamp(timeMs)
                .logAppendTime(timeMs)
                .build();
    }

    public static boolean is(ByteBuffer buffer, int at) {
        return BatchHeader.recordCount(buffer, at) == 0 && BatchHeader.isLogAppendTime(buffer, at);
    }
}
