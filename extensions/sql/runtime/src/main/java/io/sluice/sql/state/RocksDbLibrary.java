/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.state;

import io.sluice.sql.broker.RequestException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * The native library of RocksDB. The distribution has those for the usual systems beside the jar, so that no writable
 * folder must allow execution.
 */
final class RocksDbLibrary {
    private RocksDbLibrary() {}

    /** @param temporary for other systems; RocksDB itself would leave a copy in the system's folder at each crash */
    static void load(Path temporary) {
        String jar = RocksDB.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString();
        Path shipped = Path.of(URI.create(jar)).resolveSibling("native");
        boolean isShipped = Files.exists(shipped.resolve(Environment.getJniLibraryFileName("rocksdbjni")));
        try {
            if (isShipped) {
                RocksDB.loadLibrary(List.of(shipped.toString()));
            } else {
                NativeLibraryLoader.getInstance().loadLibrary(temporary.toString());
                RocksDB.loadLibrary();
            }
        } catch (IOException | UnsatisfiedLinkError failure) {
            String remedy = isShipped
                    ? shipped + ": that folder must not be mounted noexec"
                    : temporary + ": that folder must have free space and not be mounted noexec";
            throw new RequestException(
                    RequestException.Reason.INTERNAL,
                    "The native library of RocksDB can't be loaded from " + remedy + " (" + failure.getMessage() + ")");
        }
    }
}
