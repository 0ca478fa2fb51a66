/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.log.tier.ObjectStore;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A store in memory that can be made to misbehave. */
final class FaultyStore implements ObjectStore {
    final MemoryStore objects = new MemoryStore();
    boolean down;
    boolean refusesPuts;
    boolean ignoresIfMatch;
    boolean ignoresIfNoneMatch;
    boolean repeatsWrites;
    int requests;

    private MemoryStore reach() throws IOException {
        requests++;
        if (down) {
            throw new IOException("no route");
        }
        return objects;
    }

    @Override
    public void put(String key, Content content) throws IOException {
        if (refusesPuts) {
            throw new IOException("access denied");
        }
        reach().put(key, content);
    }

    @Override
    public String replace(String key, ByteBuffer bytes, String version) throws IOException {
        if (version == null ? ignoresIfNoneMatch : ignoresIfMatch) {
            objects.delete(key);
            return reach().replace(key, bytes, null);
        }
        if (repeatsWrites) {
            reach().replace(key, bytes.duplicate(), version);
        }
        return reach().replace(key, bytes, version);
    }

    @Override
    public Versioned get(String key, long position) throws IOException {
        return reach().get(key, position);
    }

    @Override
    public void read(String key, long position, ByteBuffer into) throws IOException {
        reach().read(key, position, into);
    }

    @Override
    public List<String> list(String prefix, String after) throws IOException {
        return reach().list(prefix, after);
    }

    @Override
    public void delete(String key) throws IOException {
        reach().delete(key);
    }

    @Override
    public void close() {}
}
