/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import io.sluice.log.file.NioLogFiles;
import io.sluice.log.format.CheckedFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code scrub-state}, with which a pass continues after a restart. The body of a {@link CheckedFormat}:
 *
 * <pre>
 *   first, started, completed, bytes per second, checked bytes, total bytes    int64 each
 *   for each remaining replica: topic id (16 bytes), partition int32, from int64, to int64
 * </pre>
 *
 * @param firstMs when the node first ran with a scrubber
 * @param startedMs the start of the latest pass, or {@link #NEVER}
 * @param completedMs the end of the latest pass that checked every replica, or {@link #NEVER}
 * @param bytesPerSecond of a pass that an operator has requested, or {@link #SCHEDULED}
 */
record ScrubState(
        long firstMs,
        long startedMs,
        long completedMs,
        long bytesPerSecond,
        long checkedBytes,
        long totalBytes,
        List<Remainder> remaining) {
    static final long NEVER = -1;
    static final long SCHEDULED = 0;

    private static final Logger LOG = LoggerFactory.getLogger(ScrubState.class);
    private static final CheckedFormat FORMAT = new CheckedFormat("scrubber's state", 0x534c5342, (short) 1); // SLSB
    private static final int HEAD_BYTES = 6 * Long.BYTES;
    private static final int REPLICA_BYTES = 4 * Long.BYTES + Integer.BYTES;

    static ScrubState initial(long nowMs) {
        return new ScrubState(nowMs, NEVER, NEVER, SCHEDULED, 0, 0, List.of());
    }

    /** Losing the file costs only a repeated check, so it never stops a node. */
    static ScrubState read(Path file, long nowMs) {
        try {
            return decode(FORMAT.open(ByteBuffer.wrap(Files.readAllBytes(file)), HEAD_BYTES, file.toString()));
        } catch (NoSuchFileException none) {
            return initial(nowMs);
        } catch (IOException failure) {
            LOG.warn("the scrubber starts over, because it can't read its state: {}", failure.getMessage());
            return initial(nowMs);
        }
    }

    private static ScrubState decode(ByteBuffer in) {
        return new ScrubState(
                in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), replicas(in));
    }

    private static List<Remainder> replicas(ByteBuffer in) {
        List<Remainder> replicas = new ArrayList<>();
        while (in.remaining() >= REPLICA_BYTES) {
            replicas.add(new Remainder(new UUID(in.getLong(), in.getLong()), in.getInt(), in.getLong(), in.getLong()));
        }
        return replicas;
    }

    void write(Path file) {
        ByteBuffer out = FORMAT.begin(HEAD_BYTES + remaining.size() * REPLICA_BYTES);
        out.putLong(firstMs).putLong(startedMs).putLong(completedMs);
        out.putLong(bytesPerSecond).putLong(checkedBytes).putLong(totalBytes);
        for (Remainder replica : remaining) {
            out.putLong(replica.topicId().getMostSignificantBits());
            out.putLong(replica.topicId().getLeastSignificantBits());
            out.putInt(replica.partition()).putLong(replica.from()).putLong(replica.to());
        }
        try {
            new NioLogFiles().writeAtomically(file, FORMAT.seal(out), true);
        } catch (IOException failure) {
            LOG.warn("can't write {}, so a restart will repeat some checks: {}", file, failure.getMessage());
        }
    }
}
