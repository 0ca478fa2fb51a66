/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdCompressCtx;
import io.sluice.testing.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.Snappy;

class ExpansionTest {
    private static final int LIMIT = 1 << 20;

    private static int bound(Compression codec, byte[] compressed) {
        return Expansion.bound(codec, ByteBuffer.wrap(compressed), LIMIT);
    }

    /** One frame for each size, of zeros. */
    private static byte[] frames(Compression codec, int... sizes) throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int size : sizes) {
            try (OutputStream out = Compressor.wrap(codec, Compression.DEFAULT_LEVEL, frames)) {
                out.write(new byte[size]);
            }
        }
        return frames.toByteArray();
    }

    @ParameterizedTest
    @EnumSource
    void theBoundIsCloseForZeros(Compression codec) throws IOException {
        assertThat(bound(codec, frames(codec, 500_000))).isBetween(500_000, 600_000);
        assertThat(bound(codec, frames(codec, LIMIT + 1))).isEqualTo(Expansion.UNBOUNDED);
    }

    @ParameterizedTest
    @EnumSource
    void aSmallFrameDoesNotHideALargeOne(Compression codec) throws IOException {
        assertThat(bound(codec, frames(codec, 10, LIMIT, 10))).isEqualTo(Expansion.UNBOUNDED);
    }

    @Test
    void snappyWithoutAFrameNamesItsLength() throws IOException {
        assertThat(bound(Compression.SNAPPY, Snappy.compress(new byte[70_000]))).isEqualTo(70_000);
    }

    /** These sizes take 1, 2 and 4 bytes in the header. */
    @ParameterizedTest
    @ValueSource(ints = {100, 1_000, 100_000})
    void zstdMayNameItsSizeAndHaveAChecksum(int size) {
        try (ZstdCompressCtx zstd = new ZstdCompressCtx().setChecksum(true).setContentSize(true)) {
            assertThat(bound(Compression.ZSTD, zstd.compress(new byte[size]))).isEqualTo(128 << 10);
        }
    }

    @ParameterizedTest
    @EnumSource
    void damagedBytesNeverExpandBeyondTheirBound(Compression codec) throws IOException {
        Random random = new Random(Seed.get());
        byte[] whole = frames(codec, 140_000);
        Decompressor decompressor = new Decompressor(LIMIT);
        for (int i = 0; i < 200; i++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(Math.min(40, whole.length))] ^= (byte) (1 << random.nextInt(8));
            ByteBuffer bytes = ByteBuffer.wrap(damaged, 0, i % 4 == 0 ? random.nextInt(whole.length) : whole.length);

            assertThat(Expansion.bound(codec, bytes, LIMIT)).isGreaterThanOrEqualTo(sizeOf(decompressor, codec, bytes));
        }
    }

    private static int sizeOf(Decompressor decompressor, Compression codec, ByteBuffer bytes) {
        try {
            return decompressor.decompress(codec, bytes).remaining();
        } catch (CorruptBatchException refused) {
            return 0;
        }
    }
}
