/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The file or pipe that {@code produce} reads. It can be looked at first, because no record can be taken back. */
final class Input implements Closeable {
    private static final int AHEAD_BYTES_MAX = 64 << 20;
    private static final Duration AHEAD_PATIENCE = Duration.ofSeconds(1);

    private final String name;

    /** One of these two is null. */
    private final SeekableByteChannel file;

    private final InputStream pipe;
    private ReadAhead ahead;

    private Input(String name, SeekableByteChannel file, InputStream pipe) {
        this.name = name;
        this.file = file;
        this.pipe = pipe;
    }

    static Input standard() {
        return new Input("the input", null, System.in);
    }

    static Input of(String name) {
        Path path = Path.of(name);
        try {
            // The stream of a channel can't tell how many bytes of a named pipe are available.
            return Files.exists(path) && !Files.isRegularFile(path)
                    ? new Input(name, null, new FileInputStream(name))
                    : new Input(name, Files.newByteChannel(path), null);
        } catch (IOException e) {
            throw CommandFailure.failed("can't read " + name + ": " + Connection.reason(e), e);
        }
    }

    /** For messages. */
    String name() {
        return name;
    }

    /** At most so many of the first bytes. */
    byte[] beginning(int bytes) throws IOException, InterruptedException {
        return (file == null ? ahead().beginning() : all()).readNBytes(bytes);
    }

    /** The lines that can be read twice: all of a file, and the first ones of a pipe. */
    InputStream preview() throws IOException, InterruptedException {
        return file == null ? ahead().completeLines() : all();
    }

    /** Everything, also what was looked at. */
    InputStream all() throws IOException {
        if (file != null) {
            return Channels.newInputStream(file.position(0));
        }
        return ahead == null ? pipe : ahead;
    }

    private ReadAhead ahead() throws IOException, InterruptedException {
        if (ahead == null) {
            ahead = new ReadAhead(pipe, AHEAD_BYTES_MAX, AHEAD_PATIENCE);
        }
        return ahead;
    }

    @Override
    public void close() throws IOException {
        (file == null ? pipe : file).close();
    }
}
