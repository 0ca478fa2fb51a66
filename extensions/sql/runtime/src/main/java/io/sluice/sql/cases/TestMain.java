/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.sluice.sql.Limits;
import io.sluice.sql.type.RowException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** The program behind {@code sluice sql test}. The command line loads it from {@code lib/sql/}. */
public final class TestMain {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private TestMain() {}

    /**
     * @param match what the name of a case must contain
     * @param cluster null to run without one; otherwise the parts of a {@link Node}, by their names
     * @return 0 if all cases passed, 1 if not, and 2 if none could run
     */
    public static int run(List<Path> files, String match, Map<String, Object> cluster, PrintWriter out, PrintWriter err)
            throws InterruptedException {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.OFF);
        List<Case> cases = new ArrayList<>();
        try {
            for (Path file : files) {
                cases.addAll(CaseFile.read(file));
            }
        } catch (IOException unreadable) {
            err.println("sluice: " + oneLine(unreadable.getMessage()));
            return 2;
        }
        if (cases.removeIf(next -> !next.name().contains(match)) && cases.isEmpty()) {
            err.println("sluice: no case has " + oneLine(RowException.quote(match)) + " in its name");
            return 2;
        }
        Node node = cluster == null ? null : Node.of(cluster);
        int failed = 0;
        for (Case next : cases) {
            Optional<String> failure = contained(
                    () -> CaseRun.failureOn(next, node == null ? new MemoryBroker() : new NodeBroker(node)), TIMEOUT);
            out.println(oneLine(
                    failure.map(reason -> "FAIL " + next.name() + ": " + reason).orElse("PASS " + next.name())));
            failed += failure.isPresent() ? 1 : 0;
        }
        out.println((cases.size() - failed) + " passed, " + failed + " failed");
        return failed == 0 ? 0 : 1;
    }

    /** A crash or a hang becomes the reason of the failure. */
    static Optional<String> contained(Callable<Optional<String>> run, Duration timeout) throws InterruptedException {
        FutureTask<Optional<String>> task = new FutureTask<>(run);
        Thread thread = new Thread(null, task, "case", Limits.STACK_BYTES);
        thread.setDaemon(true);
        thread.start();
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException slow) {
            task.cancel(true);
            return Optional.of("It has not ended after " + timeout.toSeconds() + " seconds");
        } catch (ExecutionException crashed) {
            if (crashed.getCause() instanceof CaseFailure failure) {
                return Optional.of(failure.getMessage());
            }
            Throwable cause = crashed;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return Optional.of("Internal error: " + cause
                    + Arrays.stream(cause.getStackTrace())
                            .limit(1)
                            .map(frame -> " in " + frame)
                            .collect(Collectors.joining()));
        }
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\u2028\\u2029]+", " ");
    }
}
