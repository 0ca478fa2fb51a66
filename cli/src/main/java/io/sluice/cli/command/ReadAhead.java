/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A pipe whose beginning is kept in memory, so that it can be checked before it is used. A pipe may never end, so the
 * beginning is limited in size and in time.
 */
final class ReadAhead extends InputStream {
    private static final int CHUNK_BYTES = 64 << 10;

    private final InputStream in;
    private final byte[] beginning;
    private InputStream unread;
    private int completeBytes;
    private boolean ended;

    /** The read that was still waiting when the time was over; otherwise null. */
    private Future<byte[]> late;

    /** @param patience how long to wait for more, in total, after the first line */
    ReadAhead(InputStream in, int maxBytes, Duration patience) throws IOException, InterruptedException {
        this.in = in;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        long patienceNanos = patience.toNanos();
        while (!ended && late == null && bytes.size() < maxBytes) {
            if (completeBytes == 0 || in.available() > 0) {
                keep(chunk(), bytes);
            } else {
                long began = System.nanoTime();
                keepWithin(patienceNanos, bytes);
                patienceNanos -= System.nanoTime() - began;
            }
        }
        this.beginning = bytes.toByteArray();
        this.unread = new ByteArrayInputStream(beginning);
    }

    /** All that was read ahead. */
    InputStream beginning() {
        return new ByteArrayInputStream(beginning);
    }

    /** The same without a last line that has not arrived completely. */
    InputStream completeLines() {
        return new ByteArrayInputStream(beginning, 0, ended ? beginning.length : completeBytes);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (unread.available() == 0 && late != null) {
            byte[] chunk = result(late);
            late = null;
            ended = chunk.length == 0;
            unread = new ByteArrayInputStream(chunk);
        }
        return (unread.available() > 0 || ended ? unread : in).read(into, offset, length);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    /** Only a read tells the end of a pipe from a pause, and it has no timeout. So another thread does it. */
    private void keepWithin(long nanos, ByteArrayOutputStream bytes) throws InterruptedException {
        FutureTask<byte[]> read = new FutureTask<>(this::chunk);
        Thread reader = new Thread(read, "read-ahead");
        reader.setDaemon(true);
        reader.start();
        try {
            keep(read.get(nanos, TimeUnit.NANOSECONDS), bytes);
        } catch (TimeoutException | ExecutionException unfinished) {
            late = read;
        }
    }

    private void keep(byte[] chunk, ByteArrayOutputStream bytes) {
        ended = chunk.length == 0;
        for (int end = chunk.length; end > 0; end--) {
            if (chunk[end - 1] == '\n') {
                completeBytes = bytes.size() + end;
                break;
            }
        }
        bytes.writeBytes(chunk);
    }

    /** Empty at the end. */
    private byte[] chunk() throws IOException {
        byte[] buffer = new byte[CHUNK_BYTES];
        return Arrays.copyOf(buffer, Math.max(0, in.read(buffer, 0, buffer.length)));
    }

    private static byte[] result(Future<byte[]> read) throws IOException {
        try {
            return read.get();
        } catch (ExecutionException failed) {
            throw new IOException(failed.getCause().getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
