/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Hands each request of the sink to a test, which runs it now, later, twice or never. */
record FaultyStore(ObjectStore store, Faults faults) implements ObjectStore {
    interface Request {
        Object run() throws IOException;
    }

    interface Faults {
        Object on(Request request) throws IOException;
    }

    @Override
    public void put(String key, Content content) throws IOException {
        faults.on(() -> {
            store.put(key, content);
            return null;
        });
    }

    @Override
    public String replace(String key, ByteBuffer bytes, String version) throws IOException {
        return (String) faults.on(() -> store.replace(key, bytes, version));
    }

    @Override
    public Versioned get(String key, long position) throws IOException {
        return (Versioned) faults.on(() -> store.get(key, position));
    }

    @Override
    public void read(String key, long position, ByteBuffer into) throws IOException {
        store.read(key, position, into);
    }

    @Override
    public List<String> list(String prefix, String after) throws IOException {
        return store.list(prefix, after);
    }

    @Override
    public void delete(String key) throws IOException {
        store.delete(key);
    }

    @Override
    public void close() {}
}
