/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.LogCorruptException;
import io.sluice.log.OffsetJumps;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The object that covers the offsets which a restore {@linkplain OffsetJumps jumps over}. It is an ordinary segment, as
 * compaction could have left it: its last offset has an empty batch, which takes a consumer to the end of the log.
 */
public final class JumpSegment {
    private static final Logger LOG = LoggerFactory.getLogger(JumpSegment.class);

    private JumpSegment() {}

    /** Adds it to a partition that has no leader yet, unless it is there already. This blocks. */
    public static void append(PartitionObjects objects, int restores) throws IOException {
        PartitionObjects.Stored stored = objects.load();
        Manifest manifest = stored.manifest();
        long end = OffsetJumps.target(manifest.endOffset(), restores);
        if (end == manifest.endOffset()) {
            return;
        }
        ByteBuffer batch = BatchBuilder.create()
                .baseOffset(end - 1)
                .lastOffset(end - 1)
                .leaderEpoch(manifest.lastEpoch())
                .build();
        Trailer before = lastTrailer(objects, manifest);
        Chunks chunks = new Chunks(manifest.endOffset(), before.producers(), objects.tier());
        chunks.batch(batch, 0, 0);
        ByteBuffer trailer = chunks.trailer(end, List.of(), before.epochs()).encode();
        ByteBuffer content = ByteBuffer.allocate(batch.remaining() + trailer.remaining());
        ObjectName name = new ObjectName(manifest.endOffset(), end, Math.max(0, manifest.epoch()), false);
        objects.tier()
                .store()
                .put(
                        objects.key(name),
                        ObjectStore.Content.of(content.put(batch).put(trailer).flip()));

        // Old positions stay in range for as long as retention keeps a record of this moment.
        long nowMs = objects.tier().logs().clock().millis();
        Manifest.Entry entry = new Manifest.Entry(name, chunks.bytes(), nowMs, nowMs);
        objects.replace(stored, manifest.plus(new Upload.Result(entry, manifest.lastEpoch(), 0)));
    }

    /** Where the jump begins with which a manifest ends; otherwise its end. */
    public static long startIn(Manifest manifest) {
        List<Manifest.Entry> entries = manifest.entries();
        Manifest.Entry last = entries.isEmpty() ? null : entries.get(entries.size() - 1);
        return last != null && is(last) ? last.baseOffset() : manifest.endOffset();
    }

    static boolean is(Manifest.Entry segment) {
        return segment.bytes() == BatchHeader.SIZE && segment.endOffset() - segment.baseOffset() >= OffsetJumps.SIZE;
    }

    private static Trailer lastTrailer(PartitionObjects objects, Manifest manifest) throws IOException {
        try {
            if (!manifest.entries().isEmpty()) {
                return objects.trailerAt(manifest, manifest.endOffset());
            }
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
            LOG.error("{}; the restore continues without the state of its producers", damage.getMessage());
        }
        return Trailer.ofNothing(manifest.endOffset());
    }
}
