/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.node;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.security.Security;
import io.sluice.cluster.security.Session;
import io.sluice.cluster.security.acl.Access;
import java.net.InetAddress;
import java.time.InstantSource;

/** Security that has no users and allows everything, for tests that have no node. */
public final class OpenSecurity {
    private OpenSecurity() {}

    public static Security create() {
        return new Security(
                BrokerSettings.defaults(),
                () -> ClusterImage.EMPTY,
                listener -> null,
                new SimpleMeterRegistry(),
                InstantSource.system());
    }

    /** The rights of an anonymous client on this machine. */
    public static Access access() {
        return Access.unrestricted(Session.anonymous(InetAddress.getLoopbackAddress(), "PLAINTEXT"));
    }
}
