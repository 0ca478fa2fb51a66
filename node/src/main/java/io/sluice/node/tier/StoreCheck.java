/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Finds out whether a store can be trusted: it honours the conditions that fence old leaders, and it is the one that the
 * other nodes use. Every method blocks. Not thread-safe.
 */
final class StoreCheck {
    /** The store answers, but it is not the cluster's. */
    static final class WrongStoreException extends IOException {
        WrongStoreException(String message) {
            super(message);
        }
    }

    private final ObjectStore store;
    private final StoreIdentity identity;
    private final String idKey;
    private final String probeKey;
    private boolean probed;

    StoreCheck(ObjectStore store, StoreIdentity identity, int nodeId) {
        this.store = store;
        this.identity = identity;
        this.idKey = identity.clusterId() + "/store-id";
        this.probeKey = identity.clusterId() + "/probe-" + nodeId;
    }

    /**
     * @param adopts whether this store becomes the cluster's if it has none. Until then the setting may still be changed
     * @return whether it is the cluster's store now
     */
    boolean run(boolean adopts) throws IOException {
        UUID expected = identity.storeId();
        if (expected != null) {
            compare(readId(), expected);
        } else {
            requireNoBackup();
        }
        if (!probed) {
            probe();
            probed = true;
        }
        if (expected == null && adopts) {
            UUID own = createId();
            compare(own, identity.propose(own));
        }
        return expected != null || adopts;
    }

    /** With {@code sluice.cluster.id}, a new cluster may have the id of a lost one, whose backup it would overwrite. */
    private void requireNoBackup() throws IOException {
        if (store.list(identity.clusterId() + "/backup/", "").isEmpty()) {
            return;
        }
        // Another node may have adopted the store and written this backup a moment ago.
        identity.awaitChanges();
        if (identity.storeId() == null) {
            throw new IOException("it has the backup of an earlier cluster with the id " + identity.clusterId()
                    + ". Start with --restore and an empty data folder, or set another sluice.tier.store");
        }
    }

    private void compare(UUID found, UUID expected) throws WrongStoreException {
        if (!expected.equals(found)) {
            throw new WrongStoreException("it is not the store of this cluster, because its object " + idKey
                    + (found == null ? " is missing" : " is " + found + " instead of " + expected)
                    + ". Give all nodes the same sluice.tier.store; to move to another store, copy all objects there");
        }
    }

    /** The id is drawn for the store and not taken from the metadata, so two stores never get the same. */
    private UUID createId() throws IOException {
        write(idKey, null);
        UUID id = readId();
        if (id == null) {
            throw new IOException("object " + idKey + " is missing just after it was written");
        }
        return id;
    }

    private UUID readId() throws IOException {
        try {
            return UUID.fromString(
                    UTF_8.decode(store.get(idKey, 0).bytes()).toString().strip());
        } catch (ObjectStore.NoSuchObjectException missing) {
            return null;
        } catch (IllegalArgumentException garbage) {
            throw new WrongStoreException(
                    "its object " + idKey + " is damaged. Restore it, or correct sluice.tier.store");
        }
    }

    private void probe() throws IOException {
        store.delete(probeKey);
        String first = write(probeKey, null);
        if (first == null) {
            throw new IOException("it refuses a conditional write (If-None-Match) of an object that was just deleted."
                    + " If this lasts, use a store that supports them");
        }
        if (write(probeKey, first) == null) {
            throw new IOException("it refuses a conditional write (If-Match) with the ETag that it has just returned."
                    + " If this lasts, use a store that supports them");
        }
        boolean ignores = write(probeKey, null) != null || write(probeKey, first) != null;
        store.delete(probeKey);
        if (ignores) {
            throw new IOException(
                    "it ignores conditional writes (If-Match, If-None-Match), without which records could be lost."
                            + " Use a store that supports them");
        }
    }

    /** Writes a new random id. Returns its version, or null if the store refuses. */
    private String write(String key, String version) throws IOException {
        UUID id = UUID.randomUUID();
        try {
            return store.replace(key, text(id), version);
        } catch (ObjectStore.ConflictException refused) {
            // A request that is repeated after a lost answer conflicts with its own first attempt.
            ObjectStore.Versioned found = store.get(key, 0);
            return found.bytes().equals(text(id)) ? found.version() : null;
        }
    }

    private static ByteBuffer text(UUID id) {
        return ByteBuffer.wrap((id + "\n").getBytes(UTF_8));
    }
}
