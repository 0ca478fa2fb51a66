/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A folder of a store, whose {@link #get} may be repeated during an outage. Closing it leaves the store open. */
record StoreView(ObjectStore store, String folder, Observer observer) implements ObjectStore {
    /** Is told the result of each {@link #get}, and may block. */
    interface Observer {
        default void received(int bytes) throws IOException {}

        /** The request is repeated if this returns. */
        default void failed(IOException outage) throws IOException {
            throw outage;
        }
    }

    static ObjectStore of(ObjectStore store, String folderName) {
        return new StoreView(store, folderName + "/", new Observer() {});
    }

    @Override
    public Versioned get(String key, long position) throws IOException {
        while (true) {
            try {
                Versioned found = store.get(folder + key, position);
                observer.received(found.bytes().remaining());
                return found;
            } catch (NoSuchObjectException | LogCorruptException answer) {
                throw answer;
            } catch (IOException outage) {
                observer.failed(outage);
            }
        }
    }

    @Override
    public void read(String key, long position, ByteBuffer into) throws IOException {
        store.read(folder + key, position, into);
    }

    @Override
    public List<String> list(String prefix, String after) throws IOException {
        return store.list(folder + prefix, after.isEmpty() ? "" : folder + after).stream()
                .map(key -> key.substring(folder.length()))
                .toList();
    }

    @Override
    public void put(String key, Content content) throws IOException {
        store.put(folder + key, content);
    }

    @Override
    public String replace(String key, ByteBuffer bytes, String version) throws IOException {
        return store.replace(folder + key, bytes, version);
    }

    @Override
    public void copy(String from, String to) throws IOException {
        store.copy(folder + from, folder + to);
    }

    @Override
    public void delete(String key) throws IOException {
        store.delete(folder + key);
    }

    @Override
    public void close() {}

    /** Reads one page of each folder at most: they may hold millions of objects. */
    static Set<String> folders(ObjectStore store) throws IOException {
        Set<String> folders = new TreeSet<>();
        String after = "";
        for (List<String> keys = store.list("", after); !keys.isEmpty(); keys = store.list("", after)) {
            for (String key : keys) {
                int slash = key.indexOf('/');
                if (slash > 0 && key.substring(0, slash).matches("[\\w-]+")) {
                    folders.add(key.substring(0, slash));
                }
                after = slash < 0 ? key : key.substring(0, slash) + (char) ('/' + 1);
            }
        }
        return folders;
    }
}
