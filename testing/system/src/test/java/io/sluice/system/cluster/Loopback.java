/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import io.sluice.testing.ReservedPorts;
import java.util.List;

/** All nodes at 127.0.0.1, each with three ports. */
final class Loopback implements Network {
    private static final String HOST = "127.0.0.1";
    private static final int PORTS = 3;

    private final List<Integer> ports;

    Loopback(int nodes) {
        ports = ReservedPorts.next(PORTS * nodes);
    }

    @Override
    public String host(int node) {
        return HOST;
    }

    @Override
    public int kafkaPort(int node) {
        return ports.get(PORTS * (node - 1));
    }

    @Override
    public int akkaPort(int node) {
        return ports.get(PORTS * (node - 1) + 1);
    }

    @Override
    public int httpPort(int node) {
        return ports.get(PORTS * (node - 1) + 2);
    }

    @Override
    public boolean canCut() {
        return false;
    }

    @Override
    public void cut(int from, int to) {
        throw new IllegalStateException("links on the loopback interface can't be cut");
    }

    @Override
    public void heal() {
        // nothing was cut
    }

    @Override
    public void close() {
        // nothing was made
    }
}
