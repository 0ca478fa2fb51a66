/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;

/**
 * Why a seed does not answer. Akka does not tell, so a connection of its own finds out.
 *
 * @param listens whether something accepts connections there
 * @param finding continues a sentence that starts with the seed
 */
record SeedProbe(boolean listens, String finding) {
    private static final int CONNECT_TIMEOUT_MS = 2_000;

    /** Blocks. The finding has the address behind a name, because that may be outdated. */
    static SeedProbe of(InetSocketAddress seed) {
        if (seed.isUnresolved()) {
            return new SeedProbe(false, "has a name that does not resolve");
        }
        String ip = seed.getAddress().getHostAddress();
        String at = ip.equals(seed.getHostString()) ? "" : "(" + ip + ") ";
        try (Socket socket = new Socket()) {
            socket.connect(seed, CONNECT_TIMEOUT_MS);
            return new SeedProbe(
                    true,
                    at + "accepts connections but does not answer (its DNS may still have an old address of this node;"
                            + " otherwise it needs --seeds, exactly this address as --akka, the same sluice.cluster.tls,"
                            + " and certificates that both nodes trust)");
        } catch (SocketTimeoutException silent) {
            return new SeedProbe(false, at + "can't be reached (timed out)");
        } catch (IOException failure) {
            return new SeedProbe(false, at + "can't be reached (" + failure.getMessage() + ")");
        }
    }
}
