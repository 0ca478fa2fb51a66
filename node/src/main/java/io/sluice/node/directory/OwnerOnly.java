/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/** Keeps the other users of the machine out of a folder that holds secrets, whatever the modes of the files in it are. */
public final class OwnerOnly {
    private OwnerOnly() {}

    /** Sets the mode 0700, if the file system has modes. */
    public static void restrict(Path folder) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(folder, PosixFileAttributeView.class);
        if (view != null) {
            view.setPermissions(PosixFilePermissions.fromString("rwx------"));
        }
    }
}
