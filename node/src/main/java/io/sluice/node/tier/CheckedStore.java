/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * The cluster's folder in the store. The first call opens the store and runs the {@link StoreCheck}. Until that has passed, every
 * call fails as in an outage: a missing object in a wrong store must not be taken for an empty log.
 */
final class CheckedStore implements ObjectStore {
    /** After a failed check, callers get its error for so long without a request. */
    static final long CHECK_PAUSE_MS = 1_000;

    @FunctionalInterface
    private interface Call<T> {
        T to(ObjectStore store) throws IOException;
    }

    final StoreOutages outages;
    final LongAdder uploadedBytes = new LongAdder();
    final LongAdder downloadedBytes = new LongAdder();

    private final StoreLocation location;
    private final StoreIdentity identity;
    private final int nodeId;
    private final InstantSource clock;
    private volatile ObjectStore store;
    private volatile boolean reached;
    private volatile boolean verified;
    private volatile boolean wrong;
    private volatile boolean closed;
    private StoreCheck check;
    private String refusal;
    private long refusedMs;

    CheckedStore(StoreLocation location, StoreIdentity identity, int nodeId, InstantSource clock) {
        this.location = location;
        this.identity = identity;
        this.nodeId = nodeId;
        this.clock = clock;
        this.outages = new StoreOutages(location.toString(), clock);
    }

    @Override
    public boolean isFailing() {
        return outages.isFailing();
    }

    @Override
    public boolean isWrong() {
        return wrong;
    }

    /** Whether {@link #inspect} could tell anything new. */
    boolean needsInspection() {
        return outages.isFailing()
                ? outages.isQuiet()
                : !verified && (identity.storeId() != null || !(reached || location.isDefault()));
    }

    /** Checks the store although nobody needs it now, to tell early of a mistake or of the end of an outage. Blocks. */
    synchronized void inspect() {
        check(false);
    }

    private synchronized void verify() throws IOException {
        if (!verified && (refusal == null || clock.millis() - refusedMs >= CHECK_PAUSE_MS)) {
            check(true);
        }
        if (!verified) {
            throw new IOException("the store " + location + " can't be used: " + refusal);
        }
    }

    private void check(boolean adopts) {
        try {
            if (location.isDefault() && identity.storeId() == null && identity.isShared()) {
                throw new StoreCheck.WrongStoreException(
                        "only this node reaches it. Set sluice.tier.store on all nodes to one bucket or shared folder");
            }
            open();
            verified = check.run(adopts);
            reached = true;
            wrong = false;
            refusal = null;
            outages.ended();
        } catch (IOException | RuntimeException failure) {
            if (failure instanceof StoreCheck.WrongStoreException) {
                wrong = true;
                verified = false;
            }
            refusal = String.valueOf(failure.getMessage());
            refusedMs = clock.millis();
            failed(failure);
        }
    }

    private void open() throws IOException {
        if (store == null && !closed) {
            store = location.open();
            check = new StoreCheck(store, identity, nodeId);
        }
        if (closed) {
            close(); // The node may have stopped while the store was being opened.
            throw new IOException("the node is stopping");
        }
    }

    private <T> T call(Call<T> call) throws IOException {
        if (closed) {
            throw new IOException("the node is stopping");
        }
        if (!verified) {
            verify();
        }
        try {
            T answer = call.to(store);
            outages.answered();
            return answer;
        } catch (NoSuchObjectException | ConflictException | LogCorruptException answer) {
            throw answer;
        } catch (IOException failure) {
            failed(failure);
            throw failure;
        }
    }

    private void failed(Exception failure) {
        if (!closed) {
            outages.failed(failure);
        }
    }

    private String inCluster(String key) {
        return identity.clusterId() + "/" + key;
    }

    @Override
    public void put(String key, Content content) throws IOException {
        long bytes = content.length();
        call(to -> {
            to.put(inCluster(key), content);
            return null;
        });
        uploadedBytes.add(bytes);
    }

    @Override
    public void copy(String from, String to) throws IOException {
        call(within -> {
            within.copy(inCluster(from), inCluster(to));
            return null;
        });
    }

    @Override
    public String replace(String key, ByteBuffer bytes, String version) throws IOException {
        int length = bytes.remaining();
        String next = call(to -> to.replace(inCluster(key), bytes, version));
        uploadedBytes.add(length);
        return next;
    }

    @Override
    public Versioned get(String key, long position) throws IOException {
        Versioned found = call(from -> from.get(inCluster(key), position));
        downloadedBytes.add(found.bytes().remaining());
        return found;
    }

    @Override
    public void read(String key, long position, ByteBuffer into) throws IOException {
        int length = into.remaining();
        call(from -> {
            from.read(inCluster(key), position, into);
            return null;
        });
        downloadedBytes.add(length);
    }

    @Override
    public List<String> list(String prefix, String after) throws IOException {
        List<String> keys = call(from -> from.list(inCluster(prefix), after.isEmpty() ? "" : inCluster(after)));
        int folder = inCluster("").length();
        return keys.stream().map(key -> key.substring(folder)).toList();
    }

    @Override
    public void delete(String key) throws IOException {
        call(from -> {
            from.delete(inCluster(key));
            return null;
        });
    }

    /** Refuses further requests. Does not wait for those that are under way, nor for a check. */
    @Override
    public void close() {
        closed = true;
        ObjectStore opened = store;
        if (opened != null) {
            opened.close();
        }
    }

    @Override
    public String toString() {
        return location.toString();
    }
}
