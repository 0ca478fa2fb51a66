/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import io.sluice.log.tier.ObjectStore;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;

/** Opens the bucket of {@code sluice.tier.store}. The program provides it, so that a node does not depend on a client for S3. */
@FunctionalInterface
public interface Buckets {
    Buckets NONE = settings -> {
        throw new IOException("this program has no client for S3. Set sluice.tier.store to a folder");
    };

    /** May block. After a failure it is called again. */
    ObjectStore open(BrokerSettings settings) throws IOException;
}
