/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import io.sluice.engine.child.ChildProtocol;
import io.sluice.settings.value.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One process of an engine, with a thread for each of its three streams. No method waits for the child. */
final class ChildProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ChildProcess.class);
    private static final Pattern READY = Pattern.compile(ChildProtocol.READY + "(\\d{1,5})");
    private static final Pattern ALIVE = Pattern.compile(ChildProtocol.ALIVE + "(\\d{1,18}) (\\d{1,18})");

    /** They are meant for the node: a second JVM with the same agent would ask for the same port. */
    private static final Set<String> NODE_VARIABLES =
            Set.of("SLUICE_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** A JVM exits with 128 plus the number of SIGHUP, SIGINT or SIGTERM. */
    private static final Set<Integer> CLEAN_SIGNALS = Set.of(129, 130, 143);

    /** The cause follows on the next line. */
    private static final String JVM_HEADING = "Error occurred during initialization of VM";

    /** The folder with the native libraries of the codecs, or null if the launcher has none for this system. */
    private static final String CODECS = System.getProperty("sluice.native");

    private static final int KILLED = 137;
    private static final int OUT_OF_MEMORY = 3;
    private static final int REASON_MAX_CHARS = 500;

    /** A descendant may keep the streams open after the child has ended. */
    private static final long LAST_LINES_MS = 2_000;

    sealed interface Event {}

    record Ready(int port) implements Event {}

    record Alive(long heapUsedBytes, long heapMaxBytes) implements Event {}

    /** @param bySignal whether somebody asked the process to end */
    record Exited(String reason, boolean bySignal) implements Event {}

    private final EngineProgram program;
    private final EngineLog log;
    private final Consumer<Event> events;
    private final Process process;
    private final String authorization =
            "Bearer " + HexFormat.of().formatHex(Secret.random().bytes());
    private final Semaphore toSend = new Semaphore(0);
    private volatile boolean stopping;
    private volatile List<ProcessHandle> descendants = List.of();
    private volatile boolean wasReady;
    private volatile String toldReason;
    private volatile String firstLine;
    private volatile String lastError;

    ChildProcess(EngineProgram program, EngineProgram.Launch launch, EngineLog log, Consumer<Event> events)
            throws IOException {
        this.program = program;
        this.log = log;
        this.events = events;
        ProcessBuilder builder = new ProcessBuilder(command(launch));
        builder.environment().keySet().removeAll(NODE_VARIABLES);
        builder.environment().keySet().removeAll(launch.hiddenVariables());
        // Otherwise glibc keeps what RocksDB and the compilers have freed, in many arenas.
        builder.environment().putIfAbsent("MALLOC_ARENA_MAX", "2");
        builder.environment().putIfAbsent("MALLOC_MMAP_THRESHOLD_", "131072");
        if (CODECS != null) {
            // Unlike java.library.path, this keeps the system's folders, which a plugin may need.
            builder.environment()
                    .merge("LD_LIBRARY_PATH", CODECS, (others, own) -> others.isEmpty() ? own : own + ":" + others);
        }
        this.process = builder.start();
        Map<String, String> settings = new HashMap<>(launch.settings());
        settings.put(ChildProtocol.AUTHORIZATION, authorization);
        CompletableFuture<Void> read = CompletableFuture.allOf(
                inThread("output", () -> read(process.getInputStream(), this::onOutput)),
                inThread("log", () -> read(process.getErrorStream(), this::onLog)));
        CompletableFuture<?> unused = inThread("input", () -> write(settings));
        unused = process.onExit()
                .thenCompose(ended -> read.completeOnTimeout(null, LAST_LINES_MS, TimeUnit.MILLISECONDS))
                .whenComplete((nothing, failure) -> onExit());
    }

    private static List<String> command(EngineProgram.Launch launch) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of("-Xmx512m", "-XX:+ExitOnOutOfMemoryError", "-XX:+PerfDisableSharedMem"));
        // As for the broker: with the JVM's own limits on inlining, compiling takes three times the CPU.
        words.addAll(List.of("-XX:InlineSmallCode=1000", "-XX:FreqInlineSize=200"));
        words.add("-Djava.awt.headless=true");
        if (launch.javaOptions().stream().noneMatch(option -> option.matches("-XX:\\+Use\\w+GC"))) {
            words.add("-XX:+UseSerialGC");
        }
        // The codecs, RocksDB and Protobuf use what these allow, and the JVM would warn of it at each start.
        words.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        if (CODECS != null) {
            words.add("-Dorg.xerial.snappy.lib.path=" + CODECS);
        }
        words.addAll(launch.javaOptions());
        words.addAll(List.of("-jar", launch.jar().toString()));
        return words;
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    String authorization() {
        return authorization;
    }

    void probe() {
        toSend.release();
    }

    /** Closes the child's input. Its descendants are noted now, because they can't be found once it has ended. */
    void askToStop() {
        descendants = process.descendants().toList();
        stopping = true;
        toSend.release();
    }

    void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        handle().destroyForcibly();
    }

    private CompletableFuture<Void> inThread(String stream, Runnable work) {
        return CompletableFuture.runAsync(work, task -> {
            Thread thread = new Thread(task, "engine-" + program.name() + "-" + stream);
            thread.setDaemon(true);
            thread.start();
        });
    }

    private void write(Map<String, String> settings) {
        try (OutputStream input = process.getOutputStream()) {
            ChildProtocol.writeSettings(settings, input);
            for (toSend.acquireUninterruptibly(); !stopping; toSend.acquireUninterruptibly()) {
                input.write(ChildProtocol.PROBE);
                input.flush();
            }
        } catch (IOException ended) {
            LOG.debug("the {} has closed its input", program.title(), ended);
        }
    }

    private void read(InputStream stream, Consumer<String> lines) {
        try (OutputLines reader = new OutputLines(stream)) {
            for (String line = reader.next(); line != null; line = reader.next()) {
                lines.accept(line);
            }
        } catch (IOException ended) {
            LOG.debug("the {} has closed its output", program.title(), ended);
        }
    }

    private void onOutput(String line) {
        Matcher ready = READY.matcher(line);
        Matcher alive = ALIVE.matcher(line);
        if (alive.matches()) {
            events.accept(new Alive(Long.parseLong(alive.group(1)), Long.parseLong(alive.group(2))));
        } else if (ready.matches() && !wasReady) {
            wasReady = true;
            events.accept(new Ready(Integer.parseInt(ready.group(1))));
        } else if (line.startsWith(ChildProtocol.FAILED)) {
            toldReason = line.substring(ChildProtocol.FAILED.length());
        } else {
            // The JVM itself prints here, for instance when it refuses an option.
            onLog(line);
        }
    }

    private void onLog(String line) {
        log.append(line);
        if (firstLine == null && !line.isBlank() && !line.equals(JVM_HEADING)) {
            firstLine = line;
        }
        EngineLog.error(line).ifPresent(error -> lastError = error);
    }

    private void onExit() {
        stopping = true;
        toSend.release();
        descendants.forEach(ProcessHandle::destroyForcibly);
        int code = process.exitValue();
        String reason = reason(code);
        events.accept(new Exited(
                reason.length() > REASON_MAX_CHARS ? reason.substring(0, REASON_MAX_CHARS) + "..." : reason,
                CLEAN_SIGNALS.contains(code)));
    }

    private String reason(int code) {
        if (toldReason != null) {
            return toldReason;
        } else if (code == OUT_OF_MEMORY) {
            return "it ran out of memory; raise -Xmx in sluice." + program.name() + ".java.options";
        } else if (code == KILLED) {
            return "it was killed (SIGKILL), perhaps because the machine or the container ran out of memory";
        } else if (CLEAN_SIGNALS.contains(code)) {
            return "a signal asked it to stop";
        }
        String hint = lastError != null || wasReady ? lastError : firstLine;
        return "exit code " + code + (code == 0 || hint == null ? "" : " after \"" + hint + "\"");
    }
}
