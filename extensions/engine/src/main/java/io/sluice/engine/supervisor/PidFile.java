/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the running child, so that the next node can kill it. A frozen child does not notice that its node has ended.
 *
 * <pre>
 *   PID START_TIME_MS NODE_PID
 * </pre>
 */
final class PidFile {
    private static final Logger LOG = LoggerFactory.getLogger(PidFile.class);
    private static final Pattern CONTENT = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,18})\\s*");

    /** Linux computes a start time from the time of the boot, which each JVM may round differently. */
    private static final long TOLERANCE_MS = 1_000;

    private final Path file;

    PidFile(Path file) {
        this.file = file;
    }

    void write(ProcessHandle child) {
        try {
            Files.writeString(
                    file,
                    child.pid() + " " + startMs(child) + " "
                            + ProcessHandle.current().pid() + "\n");
        } catch (IOException e) {
            LOG.warn("can't write {}: {}", file, e.toString());
        }
    }

    void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("can't delete {}: {}", file, e.toString());
        }
    }

    /** Returns the id of the process that it has killed. */
    Optional<Long> killOrphan() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Optional<ProcessHandle> orphan = orphan();
        orphan.ifPresent(process -> {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        });
        delete();
        return orphan.map(ProcessHandle::pid);
    }

    /** A child that still has its node is no orphan: this data directory is a copy of that node's. */
    private Optional<ProcessHandle> orphan() {
        Matcher content;
        try {
            content = CONTENT.matcher(Files.readString(file));
        } catch (IOException e) {
            LOG.warn("can't read {}: {}", file, e.toString());
            return Optional.empty();
        }
        if (!content.matches()) {
            return Optional.empty();
        }
        long startMs = Long.parseLong(content.group(2));
        long node = Long.parseLong(content.group(3));
        return ProcessHandle.of(Long.parseLong(content.group(1)))
                .filter(process -> startMs > 0 && Math.abs(startMs(process) - startMs) <= TOLERANCE_MS)
                .filter(process ->
                        process.parent().filter(parent -> parent.pid() == node).isEmpty());
    }

    private static long startMs(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }
}
