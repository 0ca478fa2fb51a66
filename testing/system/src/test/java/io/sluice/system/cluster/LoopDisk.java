/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import static org.awaitility.Awaitility.await;

import io.sluice.testing.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** An ext4 in an image file, which can lose all that was not forced to it. The kernel detaches its loop device when it is unmounted. */
final class LoopDisk {
    private final Path image;
    private final Path root;
    private final Thread unmountAtExit;

    private LoopDisk(Path image, Path root) {
        this.image = image;
        this.root = root;
        this.unmountAtExit = new Thread(() -> Shell.works("umount", "--lazy", root.toString()));
    }

    /** Returns an empty disk, or nothing if root, loop devices, mkfs.ext4 or Python are missing. */
    static Optional<LoopDisk> mount(Path image) {
        try {
            var disk = new LoopDisk(image, Files.createTempDirectory("sluice-disk"));
            boolean isMounted = Shell.works("python3", "-c", "import fcntl")
                    && Shell.works("mkfs.ext4", "-q", "-E", "lazy_journal_init=1", image.toString(), "16G")
                    && Shell.works(disk.mountCommand());
            if (!isMounted) {
                Files.delete(disk.root);
                return Optional.empty();
            }
            Runtime.getRuntime().addShutdownHook(disk.unmountAtExit);
            return Optional.of(disk);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String[] mountCommand() {
        return new String[] {"mount", "-t", "ext4", "-o", "loop,noinit_itable", image.toString(), root.toString()};
    }

    /** The data directory on this disk. */
    Path data() {
        return root.resolve("data");
    }

    /** From now on nothing reaches the image. */
    void cutPower() {
        Shell.run(
                "python3", Checkout.file("testing/system/cut-power.py").toString(), root.toString(), image.toString());
    }

    /** Mounts what has reached the image. It waits until the killed processes have closed their files. */
    void restorePower() {
        await(root + " is unmounted").pollDelay(Duration.ZERO).until(() -> Shell.works("umount", root.toString()));
        // A mount namespace of another test may have a copy of the mount. Deleting the folder removes that too.
        Shell.run("rmdir", root.toString());
        Shell.run("mkdir", root.toString());
        Shell.run(mountCommand());
    }

    /** Removes the disk and keeps a copy of its data directory. */
    void unmount(Path copy) {
        Shell.works("cp", "-a", data().toString(), copy.toString()); // A wiped node has none.
        Shell.works("umount", "--lazy", root.toString()); // A failed restorePower leaves no mount.
        Runtime.getRuntime().removeShutdownHook(unmountAtExit);
        Shell.run("rmdir", root.toString());
        Shell.run("rm", image.toString());
    }
}
