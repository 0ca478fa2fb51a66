/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A network namespace with nothing in it but a loopback interface of its own, so that every port is free and the README's commands can run as they stand. Without
 * the right to make one, the machine's own network has to do, and its ports have to be free.
 */
final class PrivateNetwork implements AutoCloseable {
    private static final String HOLD = "ip link set lo up && echo up && exec cat";

    /** Lives as long as the namespace; null if there is none. */
    private final Process holder;

    private final List<String> wrapper;

    private PrivateNetwork(Process holder, List<String> wrapper) {
        this.holder = holder;
        this.wrapper = wrapper;
    }

    static PrivateNetwork create() throws IOException {
        Process holder = new ProcessBuilder("unshare", "--map-root-user", "--net", "sh", "-c", HOLD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        BufferedReader said = holder.inputReader(StandardCharsets.UTF_8);
        if (said.readLine() == null) {
            return new PrivateNetwork(null, List.of());
        }
        return new PrivateNetwork(
                holder,
                List.of(
                        "nsenter",
                        "--preserve-credentials",
                        "--user",
                        "--net",
                        "--target",
                        Long.toString(holder.pid())));
    }

    /** The words to put before a command that runs in it. */
    List<String> wrapper() {
        return wrapper;
    }

    @Override
    public void close() {
        if (holder != null) {
            holder.destroy();
        }
    }
}
