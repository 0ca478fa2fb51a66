/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import org.apache.kafka.connect.mirror.IdentityReplicationPolicy;

/** Keeps the name of every topic. MirrorMaker's own policy still adds a prefix to names that end with {@code heartbeats}. */
public final class UnchangedNames extends IdentityReplicationPolicy {
    /** No topic can have this name. */
    @Override
    public String heartbeatsTopic() {
        return "/";
    }
}
