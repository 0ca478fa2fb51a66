/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.sluice.node.directory.OwnerOnly;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log file of an engine, with four older ones. A few warnings a minute are repeated in the node's log. A full disk
 * loses lines, but never stops the child. Thread-safe.
 */
final class EngineLog {
    static final long FILE_BYTES = 20 << 20;
    static final int WARNINGS_PER_MINUTE = 10;

    private static final Logger LOG = LoggerFactory.getLogger(EngineLog.class);
    private static final Pattern WARNING = Pattern.compile("[\\d-]{10} [\\d:.]{12} (WARN|ERROR) +(.*)", Pattern.DOTALL);
    private static final int FILES = 5;
    private static final int WARNING_MAX_CHARS = 1_000;
    private static final long MINUTE_MS = 60_000;

    private final Path file;
    private final long fileBytes;
    private final String title;
    private final LongAdder omitted;
    private final InstantSource clock;
    private OutputStream out;
    private long size;
    private boolean failing;
    private boolean closed;
    private long minuteEndsMs = Long.MIN_VALUE;
    private long warnings;

    EngineLog(Path file, long fileBytes, String title, LongAdder omitted, InstantSource clock) {
        this.file = file;
        this.fileBytes = fileBytes;
        this.title = title;
        this.omitted = omitted;
        this.clock = clock;
    }

    /** The message of a line with the level ERROR. */
    static Optional<String> error(String line) {
        Matcher warning = WARNING.matcher(line);
        return warning.matches() && warning.group(1).equals("ERROR") ? Optional.of(warning.group(2)) : Optional.empty();
    }

    Path file() {
        return file;
    }

    synchronized void append(String line) {
        if (closed) {
            return;
        }
        try {
            write((line + "\n").getBytes(UTF_8));
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("can't write {}, so the output of the {} is lost: {}", file, title, e.toString());
            }
            failing = true;
            closeFile();
        }
        Matcher warning = WARNING.matcher(line);
        if (warning.matches()) {
            repeat(warning.group(2));
        }
    }

    synchronized void close() {
        closed = true;
        closeFile();
    }

    private void write(byte[] line) throws IOException {
        if (out == null) {
            open();
        }
        if (size > 0 && size + line.length > fileBytes) {
            closeFile();
            for (int number = FILES - 1; number > 0; number--) {
                if (Files.exists(numbered(number - 1))) {
                    Files.move(numbered(number - 1), numbered(number), REPLACE_EXISTING);
                }
            }
            open();
        }
        out.write(line);
        size += line.length;
    }

    private void open() throws IOException {
        if (!Files.isDirectory(file.getParent())) {
            // Errors quote records.
            OwnerOnly.restrict(Files.createDirectories(file.getParent()));
        }
        out = new FileOutputStream(file.toFile(), true);
        size = Files.size(file);
    }

    private Path numbered(int number) {
        return number == 0 ? file : file.resolveSibling(file.getFileName() + "." + number);
    }

    private void closeFile() {
        try {
            if (out != null) {
                out.close();
            }
        } catch (IOException e) {
            LOG.debug("could not close {}", file, e);
        }
        out = null;
    }

    private void repeat(String message) {
        long nowMs = clock.millis();
        if (nowMs >= minuteEndsMs) {
            minuteEndsMs = nowMs + MINUTE_MS;
            warnings = 0;
        }
        warnings++;
        if (warnings <= WARNINGS_PER_MINUTE) {
            boolean isLong = message.length() > WARNING_MAX_CHARS;
            LOG.warn("{}: {}", title, isLong ? message.substring(0, WARNING_MAX_CHARS) + "..." : message);
            return;
        }
        omitted.increment();
        if (warnings == WARNINGS_PER_MINUTE + 1) {
            LOG.warn("{}: further warnings of this minute are only in {}", title, file);
        }
    }
}
