/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.sluice.actors.replication.LinkKeys;
import io.sluice.actors.replication.ReplicaFetches;
import java.net.InetSocketAddress;
import java.util.function.Supplier;

/** What broker 2 knows of its only peer, with which it shares a link key. */
record SecondBroker(Supplier<InetSocketAddress> peer) implements ReplicaFetches.Peers {
    @Override
    public int self() {
        return 2;
    }

    @Override
    public String clusterId() {
        return "";
    }

    @Override
    public InetSocketAddress address(int id) {
        return peer.get();
    }

    @Override
    public LinkKeys keys() {
        return FakeKeys.SHARED;
    }
}
