/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import io.sluice.log.file.DiskReserve;
import io.sluice.node.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells probes how the broker is, without a port and without starting a JVM: a small file in the data directory, written every second, that
 * {@code bin/sluice-health} reads. A file that has not been written for a while means that the process is not alive.
 *
 * <pre>
 *   written=1795242000        seconds since 1970
 *   process=4711 86400        number and start time of the process, as /proc tells them; only on Linux
 *   ready=yes                 yes | no
 *   state=leads 12 partitions and follows 24
 * </pre>
 */
final class HealthFile implements AutoCloseable {
    static final String NAME = "health";

    private static final Logger LOG = LoggerFactory.getLogger(HealthFile.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** In {@code /proc/self/stat}, among the fields that follow the name of the program. */
    private static final int START_TIME_FIELD = 19;

    private final Supplier<Health> health;
    private final InstantSource clock;
    private final String process = processLine();
    private final RewrittenFile file;
    private boolean ready;

    private HealthFile(Path folder, DiskReserve reserve, Supplier<Health> health, InstantSource clock) {
        this.health = health;
        this.clock = clock;
        this.file = RewrittenFile.start(
                folder.resolve(NAME),
                INTERVAL,
                this::text,
                "health checks will report this broker as dead",
                Optional.of(reserve));
    }

    /** Writes into {@code folder} from now on until it is closed. */
    static HealthFile start(Path folder, DiskReserve reserve, Supplier<Health> health, InstantSource clock) {
        return new HealthFile(folder, reserve, health, clock);
    }

    /** For those who look as soon as they are told that the broker serves. */
    void refresh() {
        file.refresh();
    }

    private String text() {
        Health now = health.get();
        if (now.ready() != ready) {
            ready = now.ready();
            LOG.info("{}: {}", ready ? "ready" : "not ready", now.state());
        }
        return "written=" + clock.instant().getEpochSecond() + "\n" + process + "ready=" + (ready ? "yes" : "no")
                + "\nstate=" + now.state() + "\n";
    }

    /** The file outlives a crash. The number alone would not tell, because a restarted container gives its process the same one. */
    private static String processLine() {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return "process=" + stat.substring(0, stat.indexOf(' ')) + " " + fields[START_TIME_FIELD] + "\n";
        } catch (IOException notLinux) {
            return "";
        }
    }

    /** When it returns the file is gone. */
    @Override
    public void close() {
        file.close();
    }
}
