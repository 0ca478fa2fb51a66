/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.node;

import com.typesafe.config.Config;
import io.sluice.cluster.config.BrokerSettings;
import java.util.Map;

/** Akka's configuration as a node has it, for tests of other packages. */
public final class AkkaConfigs {
    private AkkaConfigs() {}

    /** Of a node among several; port 0 picks a free one. */
    public static Config several(int broker, int port) {
        return AkkaConfig.of(
                BrokerSettings.parse(Map.of("node.id", String.valueOf(broker), "sluice.cluster.seeds", "127.0.0.1:1")),
                "127.0.0.1",
                port);
    }
}
