/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import java.io.File;
import java.nio.file.Path;
import java.util.Optional;

/** The size of a node's disk and what is left of it, in bytes. */
public record DiskSpace(long total, long free) {
    /** Empty if the file system does not tell. {@code File} needs no table of mounts, unlike a {@code FileStore}. */
    public static Optional<DiskSpace> of(Path folder) {
        File file = folder.toFile();
        return Optional.of(new DiskSpace(file.getTotalSpace(), file.getUsableSpace()))
                .filter(space -> space.total > 0);
    }

    /** The same disk, if the logs may use no more than {@code maxBytes} of it. */
    public DiskSpace limitedTo(long maxBytes, long logBytes) {
        return new DiskSpace(Math.min(total, maxBytes), Math.max(0, Math.min(free, maxBytes - logBytes)));
    }
}
