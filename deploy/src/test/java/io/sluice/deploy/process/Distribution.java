/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.OwnThread;
import io.sluice.testing.QuickJvm;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** {@code bin/sluice} of the distribution that the build has made (or that {@code -Dsluice.distribution} names). */
public final class Distribution {
    /** The environment for nodes with peers or engines, whose classes the distribution's own archive lacks. */
    public static final Map<String, String> QUICK_JVM =
            Map.of("SLUICE_JAVA_OPTS", QuickJvm.OPTIONS + QuickJvm.archive("sluice"));

    private static final long TIMEOUT_SECONDS = 60;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private Distribution() {}

    /** What became of a command that ended. */
    public record Result(int exitCode, byte[] stdout, String stderr) {
        public String text() {
            return new String(stdout, UTF_8);
        }

        public Result succeeded() {
            assertThat(exitCode)
                    .as("exit code; stderr: %s; stdout: %s", stderr, text())
                    .isZero();
            return this;
        }

        /** It said one line that begins like this, and ended with exit code 2. */
        void refused(String beginning) {
            assertThat(stderr).startsWith("sluice: " + beginning).hasLineCount(1);
            assertThat(text()).isEmpty();
            assertThat(exitCode).isEqualTo(2);
        }
    }

    /** The launcher. */
    public static Path launcher() {
        Path root = Path.of(System.getProperty("sluice.distribution", "target"));
        if (Files.isExecutable(root.resolve("bin/sluice"))) {
            return root.resolve("bin/sluice").toAbsolutePath();
        }
        try (Stream<Path> folders = Files.list(root)) {
            return folders.map(folder -> folder.resolve("bin/sluice"))
                    .filter(Files::isExecutable)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(
                            "no sluice-*/bin/sluice in " + root.toAbsolutePath() + ": mvn -Pquick package"))
                    .toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command to its end. */
    public static Result run(byte[] stdin, Map<String, String> environment, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(launcher().toString()));
        words.addAll(List.of(arguments));
        Process process = launch(words, environment);
        CompletableFuture<byte[]> out =
                CompletableFuture.supplyAsync(() -> drain(process.getInputStream()), OwnThread::start);
        CompletableFuture<byte[]> err =
                CompletableFuture.supplyAsync(() -> drain(process.getErrorStream()), OwnThread::start);
        try (OutputStream in = process.getOutputStream()) {
            in.write(stdin);
        } catch (IOException brokenPipe) {
            // it ended without reading all of its input; its exit code and stderr tell why
        }
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError(words + " did not end within " + TIMEOUT_SECONDS + " s; stderr: "
                    + new String(err.get(), UTF_8) + "; stdout: " + new String(out.get(), UTF_8));
        }
        return new Result(process.exitValue(), out.get(), new String(err.get(), UTF_8));
    }

    public static Result run(String... arguments) throws Exception {
        return run(new byte[0], Map.of(), arguments);
    }

    /** Starts a broker and waits for its ready line. */
    public static Running start(Path data, String... more) throws Exception {
        return start(data, Map.of(), more);
    }

    /** The same, with more in its environment. */
    public static Running start(Path data, Map<String, String> environment, String... more) throws Exception {
        return start(launcher(), data, environment, more);
    }

    /** The same, from another distribution. */
    public static Running start(Path launcher, Path data, Map<String, String> environment, String... more)
            throws Exception {
        List<String> words = new ArrayList<>(List.of(launcher.toString(), "start", "--data", data.toString()));
        if (!List.of(more).contains("--kafka")) {
            words.addAll(List.of("--kafka", "127.0.0.1:0"));
        }
        if (!List.of(more).contains("--http")) {
            words.addAll(List.of("--http", "127.0.0.1:0"));
        }
        words.addAll(List.of(more));
        return new Running(launch(words, environment));
    }

    private static Process launch(List<String> words, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().putAll(environment);
        builder.environment()
                .compute("SLUICE_JAVA_OPTS", (name, options) -> QuickJvm.withCoverage(options == null ? "" : options));
        return builder.start();
    }

    private static byte[] drain(java.io.InputStream in) {
        try (in) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A broker that runs. */
    public static final class Running implements AutoCloseable {
        private final Process process;
        private final StringBuffer stdout = new StringBuffer();
        private final StringBuffer stderr = new StringBuffer();

        Running(Process process) {
            this.process = process;
            collect(process.inputReader(UTF_8), stdout);
            collect(process.errorReader(UTF_8), stderr);
            try {
                Awaitility.await("ready line")
                        .atMost(START_TIMEOUT)
                        .until(() -> stdout.indexOf("\n") >= 0 || !process.isAlive());
            } catch (ConditionTimeoutException late) {
                close();
                throw new AssertionError("the broker did not start; stderr: " + stderr, late);
            }
            assertThat(stdout.toString())
                    .as("stdout of the broker; stderr: %s", stderr)
                    .matches("Sluice \\S+ ready: kafka=127\\.0\\.0\\.\\d+:\\d+( http=127\\.0\\.0\\.\\d+:\\d+)?\n");
        }

        public String bootstrap() {
            return stdout.toString().strip().replaceFirst(".*kafka=(\\S+).*", "$1");
        }

        /** All that it has said. */
        public String readyLine() {
            return stdout.toString();
        }

        /** {@code http://HOST:PORT}. */
        public String http() {
            return "http://" + stdout.toString().strip().replaceFirst(".* http=", "");
        }

        public String stderr() {
            return stderr.toString();
        }

        /** Its stderr, without Akka's warning about a busy machine. */
        String warnings() {
            return stderr().replaceAll("(?m)^.*Scheduled sending of heartbeat was delayed.*\\R", "");
        }

        public Process process() {
            return process;
        }

        /** SIGTERM; the exit code. */
        public int stop() throws InterruptedException {
            process.destroy();
            assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .as("stopped; stderr: %s", stderr)
                    .isTrue();
            return process.exitValue();
        }

        @Override
        public void close() {
            if (process.isAlive()) {
                // SQL and Connect would stop by themselves, and still write into the test's folder.
                List<ProcessHandle> children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
                process.onExit().join();
            }
        }

        private static void collect(java.io.BufferedReader from, StringBuffer into) {
            Thread reader = new Thread(
                    () -> {
                        try (from) {
                            for (String line = from.readLine(); line != null; line = from.readLine()) {
                                into.append(line).append('\n');
                            }
                        } catch (IOException ended) {
                            into.append("(").append(ended).append(")\n");
                        }
                    },
                    "output");
            reader.setDaemon(true);
            reader.start();
        }
    }
}
