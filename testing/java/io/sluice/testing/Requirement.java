/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/**
 * What a test needs besides a JDK, Maven and a POSIX shell. Without it the test is skipped with the reason, unless the environment has {@code CI=true}: there it
 * fails, so that a green build has run every test.
 */
@SuppressWarnings("ImmutableEnumChecker") // remembers the result of its probe
public enum Requirement {
    LINUX("Linux", OS.LINUX::isCurrentOs),
    LINUX_X86("Linux on x86-64", () -> OS.LINUX.isCurrentOs() && "amd64".equals(System.getProperty("os.arch"))),
    BASH("bash 4 or newer", () -> succeeds("bash", "-c", "((BASH_VERSINFO[0] >= 4))")),
    NODE(
            "Node 20 or newer",
            () -> succeeds("node", "-e", "process.exit(parseInt(process.versions.node) < 20 ? 1 : 0)")),
    NPM("npm and tar", () -> succeeds("sh", "-c", "command -v npm && command -v tar")),
    SCRIPT("script of util-linux", () -> succeeds("script", "-qec", "true", "/dev/null"));

    private final String what;
    private final BooleanSupplier probe;
    private Boolean met;

    Requirement(String what, BooleanSupplier probe) {
        this.what = what;
        this.probe = probe;
    }

    /** Ends the test unless this machine has it. Call it in a test, in its fixture or in {@code @BeforeAll}. */
    public synchronized void check() {
        if (met == null) {
            met = probe.getAsBoolean();
        }
        check(what, met);
    }

    /** The same for something that only the test's own fixture can find out. */
    public static void check(String what, boolean met) {
        if (!met && Boolean.parseBoolean(System.getenv("CI"))) {
            throw new AssertionError("this test needs " + what + ", and CI skips no test");
        } else if (!met) {
            Assumptions.abort("needs " + what);
        }
    }

    /** Whether a program exists and ends with exit code 0. */
    public static boolean succeeds(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            process.getOutputStream().close();
            if (!process.waitFor(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(String.join(" ", command) + " does not end");
            }
            return process.exitValue() == 0;
        } catch (IOException notInstalled) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
