/* SPDX-License-Identifier: Apache-2.0 */
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import org.jacoco.agent.rt.RT;

/**
 * This Java agent keeps saving what JaCoCo has recorded. JaCoCo itself only writes in a shutdown hook, but tests kill
 * their brokers, and a broker that stops halts its JVM.
 */
public final class CoverageWriter extends TimerTask {
    private static final long INTERVAL_MS = 500;

    private final Path file;

    private CoverageWriter(Path file) {
        this.file = file;
    }

    public static void premain(String folder) {
        CoverageWriter writer = new CoverageWriter(Path.of(folder, UUID.randomUUID() + ".exec"));
        new Timer("coverage", true).schedule(writer, INTERVAL_MS, INTERVAL_MS);
        Runtime.getRuntime().addShutdownHook(new Thread(writer));
    }

    @Override
    public synchronized void run() {
        try {
            Path draft = Files.write(Path.of(file + ".tmp"), RT.getAgent().getExecutionData(false));
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
