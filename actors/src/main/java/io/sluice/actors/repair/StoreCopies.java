/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Trailer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/** Answers the reads of a damaged replica from the object store, one chunk at a time. Every method blocks. */
record StoreCopies(PartitionObjects objects, RepairRules rules) {
    RepairAnswer read(RepairRequest.Read read) throws IOException {
        long lacked = read.to();
        try {
            Manifest manifest = objects.load().manifest();
            if (read.from() >= manifest.endOffset()) {
                return new RepairAnswer.Lacks(lacked);
            } else if (read.from() < manifest.startOffset()) {
                return new RepairAnswer.Lacks(manifest.startOffset());
            }
            Manifest.Entry entry = entryAt(manifest.entries(), read.from());
            lacked = entry.endOffset();
            Manifest.Entry segment = entry.name().isPage() ? entryAt(objects.page(entry.name()), read.from()) : entry;
            lacked = segment.endOffset();
            return readSegment(segment, read);
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damaged) {
            return new RepairAnswer.Lacks(lacked);
        }
    }

    private RepairAnswer readSegment(Manifest.Entry segment, RepairRequest.Read read) throws IOException {
        Trailer trailer = objects.trailer(segment);
        List<LogView.EpochEnd> epochs = Epochs.of(trailer.epochs(), read.from(), segment.endOffset());
        long end = Math.min(read.to(), rules.matchingEnd(read.epochs(), epochs));
        if (end <= read.from()) {
            return new RepairAnswer.Lacks(segment.endOffset());
        }
        for (Trailer.Chunk chunk : trailer.chunks()) {
            if (chunk.endOffset() > read.from()) {
                return readChunk(segment, chunk, read.from(), Math.min(end, chunk.endOffset()));
            }
        }
        // Compaction has left nothing at the end of this object.
        return new RepairAnswer.Copy(new VerifiedBatches(ByteBuffer.allocate(0), end), false);
    }

    private RepairAnswer readChunk(Manifest.Entry segment, Trailer.Chunk chunk, long from, long to) throws IOException {
        objects.tier().downloadRate().pass(chunk.bytes());
        ByteBuffer bytes = ByteBuffer.allocate(chunk.bytes());
        objects.tier().store().read(objects.key(segment.name()), chunk.position(), bytes);
        CRC32C crc = new CRC32C();
        crc.update(bytes.flip().duplicate());
        if ((int) crc.getValue() != chunk.crc()) {
            return new RepairAnswer.Lacks(chunk.endOffset());
        }
        // The chunk is whole, so a gap before its end comes from compaction.
        return new RepairAnswer.Copy(
                new VerifiedBatches(VerifiedBatches.of(bytes, from, to).batches(), to), false);
    }

    private static Manifest.Entry entryAt(List<Manifest.Entry> entries, long offset) {
        return entries.get(Manifest.firstEndingAfter(entries, offset));
    }
}
