/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Ports that must be known before their server starts, or on which nobody may listen. They are below the range that the kernel assigns, so no other socket gets
 * one by chance. Each is claimed by listening on a second port until the JVM ends, so tests in other JVMs skip it.
 */
public final class ReservedPorts {
    private static final int FIRST = 12_000;
    private static final int COUNT = 4_000;

    /** The garbage collector would close a socket that is not referenced. */
    private static final List<ServerSocket> CLAIMS = new ArrayList<>();

    private static int candidate = FIRST;

    private ReservedPorts() {}

    public static int next() {
        return next(1).get(0);
    }

    /** Consecutive ports. */
    public static synchronized List<Integer> next(int count) {
        IOException taken = null;
        for (int first = candidate; candidate < FIRST + COUNT; candidate++) {
            if (candidate - first == count) {
                return IntStream.range(first, candidate).boxed().toList();
            }
            try {
                CLAIMS.add(listen(candidate + COUNT));
                listen(candidate).close();
            } catch (IOException e) {
                taken = e;
                first = candidate + 1;
            }
        }
        throw new UncheckedIOException(
                new IOException("no free ports between " + FIRST + " and " + (FIRST + COUNT), taken));
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
