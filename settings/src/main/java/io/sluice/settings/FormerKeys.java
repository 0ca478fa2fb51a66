/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.Set;

/**
 * Keys of a broker's configuration that Kafka had before version 4: those of ZooKeeper, of old message formats, of listeners as host and port.
 * They are no typing errors, so their warning suggests no other key.
 */
final class FormerKeys {
    private static final String ZOOKEEPER = "zookeeper.";

    private static final Set<String> ADDRESSES = Set.of("host.name", "port", "advertised.host.name", "advertised.port");

    private static final Set<String> OTHERS = Set.of(
            "auto.include.jmx.reporter",
            "broker.id.generation.enable",
            "control.plane.listener.name",
            "controlled.shutdown.max.retries",
            "controlled.shutdown.retry.backoff.ms",
            "delegation.token.master.key",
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
            "quota.consumer.default",
            "quota.producer.default",
            "reserved.broker.max.id");

    private FormerKeys() {}

    static boolean contains(String key) {
        return key.startsWith(ZOOKEEPER) || OTHERS.contains(key) || isAddress(key);
    }

    /** These are obeyed if {@code listeners} is not set. */
    static boolean isAddress(String key) {
        return ADDRESSES.contains(key);
    }
}
