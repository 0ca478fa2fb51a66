/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A small file system in memory that can be filled up. It outlives the processes of its node, so mounting it needs root. */
public final class MemoryDisk {
    private static final int MEBIBYTES = 1024;

    /** Covers what the node writes while the disk shrinks. */
    private static final int MARGIN_MEBIBYTES = 8;

    private final Path root;

    private MemoryDisk(Path root) {
        this.root = root;
    }

    /** Returns an empty disk, or nothing if this user may not mount one. */
    public static Optional<MemoryDisk> mount() {
        try {
            Path root = Files.createTempDirectory("sluice-disk");
            if (Shell.works("mount", "-t", "tmpfs", "-o", "size=" + MEBIBYTES + "m", "none", root.toString())) {
                return Optional.of(new MemoryDisk(root));
            }
            Files.delete(root);
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The data directory on this disk. */
    public Path data() {
        return root.resolve("data");
    }

    /** Takes all free space. The disk shrinks first, which is much faster than writing to all of it. */
    public void fill() {
        long used = root.toFile().getTotalSpace() - root.toFile().getUsableSpace();
        resize((used >> 20) + MARGIN_MEBIBYTES);
        Shell.works(
                "dd", "if=/dev/zero", "of=" + ballast(), "bs=1M", "count=" + MEBIBYTES); // fails when the disk is full
        // The node may have deleted a small file since.
        assertThat(root.toFile().getUsableSpace()).as("free bytes in %s", root).isLessThan(1 << 20);
    }

    /** Returns the space that {@link #fill} has taken, if any. */
    void free() {
        Shell.run("rm", "-f", ballast().toString());
        resize(MEBIBYTES);
    }

    /** Removes the disk and keeps a copy of its data directory. */
    public void unmount(Path copy) {
        Shell.works("cp", "-a", data().toString(), copy.toString()); // a wiped node has none
        Shell.run("umount", "--lazy", root.toString());
        Folders.delete(root);
    }

    private void resize(long mebibytes) {
        Shell.run("mount", "-o", "remount,size=" + mebibytes + "m", root.toString());
    }

    private Path ballast() {
        return root.resolve("ballast");
    }
}
