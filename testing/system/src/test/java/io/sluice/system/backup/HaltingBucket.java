/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.backup;

import io.sluice.testing.FaultyS3;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A bucket that can hold a backup in the middle of its uploads. */
final class HaltingBucket implements AutoCloseable {
    private final AtomicInteger writesLeft = new AtomicInteger(Integer.MAX_VALUE);
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final FaultyS3 server;

    HaltingBucket(Path folder) throws IOException {
        server = new FaultyS3(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), folder, 0, Seed.get(), request -> {
                    if (request.startsWith("PUT")
                            && request.contains("/backups/")
                            && writesLeft.decrementAndGet() < 0) {
                        released.join();
                    }
                });
    }

    Map<String, String> settings() {
        return server.settings();
    }

    void haltAfter(int writes) {
        writesLeft.set(writes);
    }

    boolean hasHalted() {
        return writesLeft.get() < 0;
    }

    /** The writes that were held take effect, even if their sender is gone. */
    void release() {
        released.complete(null);
    }

    @Override
    public void close() {
        release();
        server.close();
    }
}
