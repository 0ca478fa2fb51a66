/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import java.util.Set;

/**
 * Keys of a broker's configuration that Kafka had before version 4: those of ZooKeeper, of old message formats, of listeners as host and port.
 * Kafka 4 starts with them and says that they are not used, and so does Sluice.
 */
final class FormerKeys {
    private static final String ZOOKEEPER = "zookeeper.";

    private static final Set<String> OTHERS = Set.of(
            "advertised.host.name",
            "advertised.port",
            "auto.include.jmx.reporter",
            "broker.id.generation.enable",
            "control.plane.listener.name",
            "controlled.shutdown.max.retries",
            "controlled.shutdown.retry.backoff.ms",
            "delegation.token.master.key",
            "host.name",
            "inter.broker.protocol.version",
            "leader.imbalance.per.broker.percentage",
            "log.message.downconversion.enable",
            "log.message.format.version",
            "log.message.timestamp.difference.max.ms",
            "metrics.jmx.blacklist",
            "metrics.jmx.whitelist",
            "offsets.commit.required.acks",
            "password.encoder.cipher.algorithm",
            "password.encoder.iterations",
            "password.encoder.key.length",
            "password.encoder.keyfactory.algorithm",
            "password.encoder.old.secret",
            "password.encoder.secret",
            "port",
            "quota.consumer.default",
            "quota.producer.default",
            "reserved.broker.max.id");

    private FormerKeys() {}

    static boolean contains(String key) {
        return key.startsWith(ZOOKEEPER) || OTHERS.contains(key);
    }
}
