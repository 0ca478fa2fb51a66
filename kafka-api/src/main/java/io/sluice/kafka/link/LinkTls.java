/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import io.sluice.actors.replication.ReplicaFetches;
import io.sluice.node.assembly.TlsPeers;
import io.sluice.node.net.TlsEngines;
import io.sluice.security.tls.TlsSource;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** TLS for the connections to other brokers, with the same engines as the listeners have. */
public final class LinkTls {
    private final ReplicaFetches.Peers peers;
    private final Map<TlsSource, TlsEngines> engines = new ConcurrentHashMap<>();

    public LinkTls(ReplicaFetches.Peers peers) {
        this.peers = peers;
    }

    /** The handler for one connection; empty if the broker's listener does not use TLS. The first call may block. */
    Optional<SslHandler> handler(int broker, InetSocketAddress address) {
        Optional<TlsSource> source = peers instanceof TlsPeers secured ? secured.tls(broker) : Optional.empty();
        return source.map(own -> engines.computeIfAbsent(own, TlsEngines::new)
                .client(PooledByteBufAllocator.DEFAULT, address.getHostString(), address.getPort()));
    }
}
