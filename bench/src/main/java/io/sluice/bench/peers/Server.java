/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import io.sluice.bench.measure.ServerProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A running server, or the nodes of a cluster. */
record Server(String label, int port, List<ServerProcess> nodes) {
    private static final long IDLE_CHECK_NS = 200_000_000L;
    private static final int IDLE_CHECKS_MAX = 15;

    /** @param text {@code LABEL:PORT:PID+PID..} */
    static Server parse(String text) {
        String[] parts = text.split(":", -1);
        return new Server(
                parts[0],
                Integer.parseInt(parts[1]),
                Stream.of(parts[2].split("\\+"))
                        .map(pid -> new ServerProcess(Long.parseLong(pid)))
                        .toList());
    }

    double cpuSeconds() {
        return nodes.stream().mapToDouble(ServerProcess::cpuSeconds).sum();
    }

    double kernelSeconds() {
        return nodes.stream().mapToDouble(ServerProcess::kernelSeconds).sum();
    }

    /** Deleting files and compiling must not slow down the next server. */
    void awaitIdle() {
        double before = 0;
        for (int i = 0; i < IDLE_CHECKS_MAX && cpuSeconds() - before > 0.015 * nodes.size(); i++) {
            before = cpuSeconds();
            LockSupport.parkNanos(IDLE_CHECK_NS);
        }
    }

    /** The settings of a Kafka client. */
    Map<String, Object> client(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", "127.0.0.1:" + port);
        return settings;
    }
}
