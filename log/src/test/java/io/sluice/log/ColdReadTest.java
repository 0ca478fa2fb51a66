/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.LogView.Bound;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link LogView#isCached} and {@link LogView#load}, against a model of the page cache. */
class ColdReadTest {
    private static final int LATER_MS = 10_000;
    private static final int MAX_BYTES = 1 << 20;

    private final Random random = new Random(Seed.get());
    private final Map<Path, BitSet> pageCache = new HashMap<>();
    private final List<String> diskReads = new ArrayList<>();
    private long nowMs = 1_700_000_000_000L;
    private long bytesRead;
    private PartitionLog log;

    @TempDir
    Path folder;

    @BeforeEach
    void open() throws IOException {
        LogContext context = LogContext.of(watched(new NioLogFiles()), () -> Instant.ofEpochMilli(nowMs));
        log = PartitionLog.open(
                context, folder, new TestConfig().segmentBytes(MAX_BYTES).build());
    }

    @AfterEach
    void close() throws IOException {
        log.close();
    }

    @Test
    void onlyNewRecordsOfAnIdleLogCountAsCached() throws IOException {
        append(100);
        assertThat(log.view().isCached(0, MAX_BYTES)).isTrue();
        nowMs += LATER_MS;

        append(100);

        assertThat(log.view().isCached(0, MAX_BYTES)).isFalse();
        assertThat(log.view().isCached(1, MAX_BYTES)).isTrue();
    }

    @Test
    void loadedRecordsCountAsCachedForAWhile() throws IOException {
        append(100);
        restart();
        log.view().load(0, MAX_BYTES, Bound.LOG_END);
        nowMs += LATER_MS / 2;
        assertThat(log.view().isCached(0, MAX_BYTES)).isTrue();

        nowMs += LATER_MS / 2;

        assertThat(log.view().isCached(0, MAX_BYTES)).isFalse();
    }

    @Test
    void whatCountsAsCachedIsReadWithoutTheDisk() throws IOException {
        for (int i = 0; i < 1_000; i++) {
            append(random.nextInt(i % 50 == 0 ? 300_000 : 3_000));
        }
        restart();
        LogView view = log.view();

        for (int i = 0; i < 1_000; i++) {
            if (i % 10 == 0) {
                nowMs += LATER_MS;
                pageCache.clear();
            }
            long offset = random.nextInt(1_000);
            int maxBytes = random.nextInt(1 << random.nextInt(20));
            diskReads.clear();
            view.bytesFrom(offset, Bound.LOG_END);
            boolean cached = view.isCached(offset, maxBytes);
            assertThat(diskReads).isEmpty();
            if (!cached) {
                view.load(offset, maxBytes, Bound.LOG_END);
                diskReads.clear();
            }

            assertThat(view.isCached(offset, maxBytes)).isTrue();
            LogSlice slice = view.readIntact(offset, maxBytes, true, Bound.LOG_END);
            slice.copy();
            slice.release();
            assertThat(diskReads).as("%d bytes at %d", maxBytes, offset).isEmpty();
        }
    }

    @Test
    void aFailedLoadLeavesTheErrorToTheRead() throws IOException {
        append(MAX_BYTES * 2 / 3);
        append(MAX_BYTES * 2 / 3);
        restart();
        new NioLogFiles().delete(folder.resolve("00000000000000000000.log"));
        LogView view = log.view();

        view.load(0, MAX_BYTES, Bound.LOG_END);

        assertThat(view.isCached(0, MAX_BYTES)).isTrue();
        assertThatThrownBy(() -> view.read(0, MAX_BYTES, true, Bound.LOG_END)).isInstanceOf(LogCorruptException.class);
    }

    @Test
    void aReaderThatContinuesHasEachByteCheckedOnce() throws IOException {
        for (int i = 0; i < 100; i++) {
            append(10_000);
        }
        restart();
        LogView view = log.view();

        for (long offset = 0; offset < 100; offset++) {
            if (!view.isCached(offset, 20_000)) {
                view.load(offset, 20_000, Bound.LOG_END);
            }
            view.readIntact(offset, 20_000, true, Bound.LOG_END).release();
        }

        assertThat(bytesRead).isBetween(view.sizeBytes(), view.sizeBytes() * 11 / 10);
    }

    private void append(int bytes) throws IOException {
        log.prepare(BatchBuilder.create().add(nowMs, null, new byte[bytes]).build(), AppendOrigin.CLIENT, 1);
        log.write();
    }

    private void restart() throws IOException {
        close();
        open();
        pageCache.clear();
        bytesRead = 0;
    }

    private LogFiles watched(LogFiles files) {
        return (LogFiles) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LogFiles.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("readWhole")) {
                        diskReads.add(arguments[0].toString());
                    }
                    Object result = call(files, method, arguments);
                    return result instanceof LogFile file ? watched(file, (Path) arguments[0]) : result;
                });
    }

    private LogFile watched(LogFile file, Path path) {
        return (LogFile) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LogFile.class}, (proxy, method, arguments) -> {
                    if (method.getName().startsWith("read")) {
                        touch(path, (long) arguments[1], ((ByteBuffer) arguments[0]).remaining());
                    }
                    return call(file, method, arguments);
                });
    }

    private void touch(Path path, long position, int length) {
        BitSet cached = pageCache.computeIfAbsent(path, unused -> new BitSet());
        int from = (int) position;
        bytesRead += length;
        if (cached.nextClearBit(from) < from + length) {
            diskReads.add(path.getFileName() + ": " + length + " bytes at " + position);
        }
        cached.set(from, from + length);
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
