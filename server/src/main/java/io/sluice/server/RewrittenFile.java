/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.log.file.DiskReserve;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small file that is written anew now and then, as a whole: who reads it sees one state or the next, never half of one. It is gone when this is
 * closed, and stays after a kill.
 */
final class RewrittenFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RewrittenFile.class);
    private static final int LAST_WRITE_SECONDS_MAX = 5;

    private final Path file;
    private final Path next;
    private final Supplier<String> text;
    private final String consequence;
    private final Optional<DiskReserve> reserve;
    private final ScheduledExecutorService writer;
    private byte[] written = {};
    private boolean failed;

    private RewrittenFile(Path file, Supplier<String> text, String consequence, Optional<DiskReserve> reserve) {
        this.reserve = reserve;
        this.file = file;
        this.next = file.resolveSibling(file.getFileName() + ".next");
        this.text = text;
        this.consequence = consequence;
        this.writer = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, file.getFileName().toString());
            thread.setDaemon(true);
            return thread;
        });
    }

    /**
     * Writes it now and from now on.
     *
     * @param text asked for each time, on a thread of this file's own
     * @param consequence of not being able to write it, for the log
     * @param reserve for a file that must be current on a full disk too. It is overwritten in place then, which a reader may notice
     */
    @SuppressWarnings("FutureReturnValueIgnored") // writing says itself what went wrong
    static RewrittenFile start(
            Path file, Duration interval, Supplier<String> text, String consequence, Optional<DiskReserve> reserve) {
        RewrittenFile rewritten = new RewrittenFile(file, text, consequence, reserve);
        rewritten.writer.scheduleWithFixedDelay(rewritten::write, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
        return rewritten;
    }

    /** Writes it anew at once; when this returns the file tells what is now. */
    void refresh() {
        CompletableFuture.runAsync(this::write, writer).join();
    }

    private void write() {
        try {
            byte[] content = text.get().getBytes(UTF_8);
            byte[] before = written;
            written = new byte[0];
            if (!patch(before, content)) {
                replace(content);
            }
            written = content;
            failed = false;
        } catch (IOException | RuntimeException failure) {
            if (!failed) {
                failed = true;
                LOG.warn("{} can't be written, so {}: {}", file, consequence, failure.toString());
            }
        }
    }

    /**
     * Writes a change of one byte in place, because nobody can read half of that. Most often it is the last digit of the time. A new file
     * costs several times the CPU, and ext4 writes it to the disk at once.
     */
    private boolean patch(byte[] before, byte[] content) {
        int at = Arrays.mismatch(before, content);
        int end = content.length;
        if (at < 0 || before.length != end || !Arrays.equals(before, at + 1, end, content, at + 1, end)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            return channel.size() == end && channel.write(ByteBuffer.wrap(content, at, 1), at) == 1;
        } catch (IOException goneOrDiskFull) {
            return false;
        }
    }

    private void replace(byte[] content) throws IOException {
        try {
            Files.write(next, content);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            Files.deleteIfExists(next);
            reserve.orElseThrow(() -> failure).spend(() -> overwrite(content));
        }
    }

    /** Needs no new block once the file exists. */
    private Path overwrite(byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(content.length);
        }
        return file;
    }

    /** When it returns the file is gone. */
    @Override
    public void close() {
        writer.shutdown();
        try {
            if (!writer.awaitTermination(LAST_WRITE_SECONDS_MAX, TimeUnit.SECONDS)) {
                LOG.warn("{} is still being written", file);
            }
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            LOG.warn("{} can't be removed: {}", file, failure.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
