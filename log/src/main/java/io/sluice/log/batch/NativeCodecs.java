/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.batch;

import com.github.luben.zstd.util.Native;
import org.slf4j.LoggerFactory;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;

/**
 * Loads the library of a codec at its first use. The codec itself would throw an {@code Error}, which stops the node.
 * LZ4 falls back to Java.
 */
final class NativeCodecs {
    private NativeCodecs() {}

    /** @throws NativeLibraryException if the codec can't be used */
    static void require(Compression codec) {
        if (codec == Compression.ZSTD && ZstdLibrary.FAILURE != null) {
            throw new NativeLibraryException("zstd", ZstdLibrary.FAILURE);
        } else if (codec == Compression.SNAPPY && SnappyLibrary.FAILURE != null) {
            throw new NativeLibraryException("snappy", SnappyLibrary.FAILURE);
        }
    }

    private static Error load(String codec, Runnable loader) {
        try {
            loader.run();
            return null;
        } catch (LinkageError | SnappyError failure) {
            LoggerFactory.getLogger(NativeCodecs.class)
                    .error("{}", new NativeLibraryException(codec, failure).getMessage());
            return failure;
        }
    }

    @SuppressWarnings("StaticAssignmentOfThrowable") // it is only the cause of others
    private static final class ZstdLibrary {
        static final Error FAILURE = load("zstd", Native::load);
    }

    @SuppressWarnings("StaticAssignmentOfThrowable") // it is only the cause of others
    private static final class SnappyLibrary {
        static final Error FAILURE = load("snappy", () -> Snappy.maxCompressedLength(0));
    }
}
