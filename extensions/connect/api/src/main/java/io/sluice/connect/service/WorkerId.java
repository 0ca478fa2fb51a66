/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import io.sluice.engine.node.EngineSetup;
import io.sluice.node.Node;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Connect names a worker by the address that it advertises, which is its node's HTTP address. */
public final class WorkerId {
    private WorkerId() {}

    public static Optional<Integer> nodeOf(String workerId, Node node) {
        Map<String, Integer> nodes = new HashMap<>();
        node.lastHttpAddresses().forEach((id, address) -> nodes.put(of(address), id));
        node.httpAddresses().forEach((id, address) -> nodes.put(of(address), id));
        node.httpAddress().ifPresent(address -> nodes.put(of(address), node.id()));
        return Optional.ofNullable(nodes.get(workerId));
    }

    static String of(InetSocketAddress http) {
        return host(http) + ":" + http.getPort();
    }

    /** As it is written in a URL. */
    static String host(InetSocketAddress http) {
        return EngineSetup.urlHost(http.getHostString());
    }
}
