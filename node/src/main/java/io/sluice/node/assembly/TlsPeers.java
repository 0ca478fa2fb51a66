/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.actors.replication.ReplicaFetches;
import io.sluice.security.tls.TlsSource;
import java.util.Optional;

/** Peers whose listeners may use TLS. */
public interface TlsPeers extends ReplicaFetches.Peers {
    /** This node's certificates for a connection to that broker; empty if its listener does not use TLS. */
    Optional<TlsSource> tls(int broker);
}
