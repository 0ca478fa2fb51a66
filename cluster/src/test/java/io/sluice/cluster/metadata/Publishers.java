/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import java.util.List;

/** Publishes metadata for the tests of other packages. */
public final class Publishers {
    private Publishers() {}

    public static MetadataPublisher of(MetadataRecord record) {
        MetadataPublisher publisher = new MetadataPublisher();
        publisher.publish(ClusterImage.EMPTY.with(List.of(record), 1));
        return publisher;
    }
}
