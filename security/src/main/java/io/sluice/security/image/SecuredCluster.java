/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.image;

import io.sluice.security.acl.Resource;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What security needs to know of the cluster's metadata, at one offset. Immutable. The defaults describe an empty cluster. */
public interface SecuredCluster {
    SecuredCluster NONE = () -> 0;

    /**
     * A topic that has got dead letters.
     *
     * @param topics those that the dead letters came from
     * @param sufficient whether the right to read these replaces an ALLOW on the topic
     */
    record Sources(List<Resource> topics, boolean sufficient) {}

    /** The offset after the last record in this image. */
    long offset();

    /** Users, ACLs and quotas. */
    default SecurityImage security() {
        return SecurityImage.EMPTY;
    }

    /** Whether the topic exists, and only the broker or an engine writes it. */
    default boolean isInternal(String topic) {
        return false;
    }

    /** By topic. This looks at every topic. */
    default Map<String, Sources> deadLetterSources() {
        return Map.of();
    }

    /** Where the clients of a listener reach a broker, not resolved. Empty until that broker has registered. */
    default Optional<InetSocketAddress> address(int broker, String listener) {
        return Optional.empty();
    }
}
