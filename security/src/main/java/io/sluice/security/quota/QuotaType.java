/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

import java.util.Optional;
import java.util.stream.Stream;

/** What a quota limits. */
public enum QuotaType {
    /** Bytes written in a second. */
    PRODUCE("producer_byte_rate"),
    /** Bytes read in a second. */
    FETCH("consumer_byte_rate"),
    /** Time spent on requests; 100 is one thread. */
    REQUEST("request_percentage"),
    /** Partitions created or deleted in a second. */
    MUTATION("controller_mutation_rate"),
    /** New connections from an address in a second. */
    CONNECTION("connection_creation_rate");

    private final String key;

    QuotaType(String key) {
        this.key = key;
    }

    /** The name in Kafka's protocol and in the metadata. */
    public String key() {
        return key;
    }

    public static Optional<QuotaType> of(String key) {
        return Stream.of(values()).filter(type -> type.key.equals(key)).findFirst();
    }
}
