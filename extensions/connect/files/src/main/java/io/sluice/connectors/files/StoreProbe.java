/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.util.UUID;

/** Tries every kind of request that the sink needs, with an object that it deletes again. */
final class StoreProbe {
    private final ObjectStore store;
    private final String key = "_probe-" + UUID.randomUUID();

    StoreProbe(ObjectStore store) {
        this.store = store;
    }

    void run() throws IOException {
        // Without the right to list, S3 answers a read of a missing object with 403.
        boolean creates = writes(versionOrNull());
        String first = versionOrNull();
        boolean obeys = creates && writes(first) && !writes(first) && !writes(null);
        store.delete(key);
        if (!obeys) {
            throw new IOException(store + " does not obey conditional writes (If-Match, If-None-Match), without which"
                    + " records could be stored twice. Use a store that supports them");
        }
    }

    private String versionOrNull() throws IOException {
        try {
            return store.get(key, 0).version();
        } catch (ObjectStore.NoSuchObjectException missing) {
            return null;
        }
    }

    private boolean writes(String version) throws IOException {
        String content = UUID.randomUUID().toString();
        try {
            store.replace(key, UTF_8.encode(content), version);
            return true;
        } catch (ObjectStore.ConflictException refused) {
            // A request that is repeated after a lost answer conflicts with its own first attempt.
            return store.get(key, 0).bytes().equals(UTF_8.encode(content));
        }
    }
}
