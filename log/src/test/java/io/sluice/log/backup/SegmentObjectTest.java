/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupIndex.CopiedSegment;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectName;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentObjectTest {
    private static final int TRAILER_BYTES = 100;
    private static final int STORED_PIECE_BYTES = 65_536 + 40;

    private final MemoryStore store = new MemoryStore();
    private final MemoryFiles files = new MemoryFiles();
    private final Tier tier = SavedLog.tier(store, files);
    private final SplittableRandom random = new SplittableRandom(1);

    private SegmentObject encrypt(int batchBytes) throws IOException {
        byte[] content = new byte[batchBytes + TRAILER_BYTES];
        random.nextBytes(content);
        store.put("plain", ObjectStore.Content.of(ByteBuffer.wrap(content)));
        var segment =
                new CopiedSegment(1, Digest.NONE, new Manifest.Entry(new ObjectName(0, 1, 0, false), batchBytes, 0, 0));
        var encrypted = new SegmentObject(store, "encrypted", segment, BackupSeries.KEY);
        encrypted.copyFrom(new SegmentObject(store, "plain", segment, null), tier, BackupProgress.NONE);
        return encrypted;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 65_535, 65_536, 65_537, 4_194_304, 4_300_000})
    void anEncryptedCopyGivesBackEachRangeAndTheWholeObject(int batchBytes) throws IOException {
        SegmentObject encrypted = encrypt(batchBytes);

        new SegmentObject(store, "restored", encrypted.segment(), null).copyFrom(encrypted, tier, BackupProgress.NONE);

        assertThat(store.peek("restored")).isEqualTo(store.peek("plain"));
        assertThat(files.list(tier.settings().cacheFolder())).isEmpty();
        for (int range = 0; range < 10; range++) {
            int position = random.nextInt(batchBytes);
            int bytes = 1 + random.nextInt(batchBytes - position);
            assertThat(encrypted.read(position, bytes))
                    .isEqualTo(store.peek("plain").slice(position, bytes));
        }
    }

    @Test
    void aPieceInAnotherPlaceIsDamage() throws IOException {
        SegmentObject encrypted = encrypt(200_000);
        ByteBuffer moved =
                store.peek("encrypted").put(0, store.peek("encrypted"), STORED_PIECE_BYTES, STORED_PIECE_BYTES);
        store.put("encrypted", ObjectStore.Content.of(moved));

        assertThatThrownBy(() -> encrypted.read(0, 1)).isInstanceOf(LogCorruptException.class);
    }
}
