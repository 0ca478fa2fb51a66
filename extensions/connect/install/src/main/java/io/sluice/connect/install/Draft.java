/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The folder of a plugin while it is being filled. Every file passes here, so none gets outside or over the limit. */
final class Draft {
    /** What a file counts at least, so that the limit also stops an archive of countless empty files. */
    private static final int BLOCK_BYTES = 4096;

    private final Path folder;
    private final long maxBytes;
    private final byte[] buffer = new byte[64 * 1024];
    private long bytes;

    Draft(Path folder, long maxBytes) {
        this.folder = folder.toAbsolutePath().normalize();
        this.maxBytes = maxBytes;
    }

    Path folder() {
        return folder;
    }

    /**
     * Writes a file, unless the worker must not see it.
     *
     * @param origin where it comes from, for messages
     */
    void add(Path origin, String name, InputStream content) {
        Path file = resolve(origin, name);
        String fileName = file.getFileName().toString();
        count(origin, BLOCK_BYTES);
        try {
            // macOS stores the attributes of NAME.jar in ._NAME.jar, which is no jar.
            if (fileName.startsWith("._") || WorkerJars.include(fileName)) {
                transfer(origin, content, OutputStream.nullOutputStream());
                return;
            }
            Files.createDirectories(file.getParent());
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                transfer(origin, content, out);
            }
        } catch (FileAlreadyExistsException twice) {
            throw InstallFailure.failed(origin + ": the plugin would have two files named " + name + "; remove one");
        } catch (IOException failure) {
            throw InstallFailure.of(failure);
        }
    }

    void copy(Path file, String name) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            add(file, name, content);
        }
    }

    static boolean isJar(Path file) {
        String name = file.toString();
        return name.regionMatches(true, name.length() - 4, ".jar", 0, 4);
    }

    private Path resolve(Path origin, String name) {
        try {
            Path file = folder.resolve(name.replace('\\', '/')).normalize();
            if (!file.startsWith(folder)
                    || file.equals(folder)
                    || List.of(name.split("[/\\\\]", -1)).contains("..")) {
                throw InstallFailure.failed(
                        origin + ": the entry " + name + " leaves the plugin's folder; do not trust this archive");
            }
            return file;
        } catch (InvalidPathException invalid) {
            throw InstallFailure.failed(origin + ": the entry " + name
                    + " can't be a file name here; use a UTF-8 locale, such as LANG=C.UTF-8, or remove the entry");
        }
    }

    private void transfer(Path origin, InputStream content, OutputStream out) throws IOException {
        for (int length = read(origin, content); length >= 0; length = read(origin, content)) {
            count(origin, length);
            out.write(buffer, 0, length);
        }
    }

    private int read(Path origin, InputStream content) {
        try {
            return content.read(buffer);
        } catch (IOException failure) {
            throw InstallFailure.damaged(origin, InstallFailure.reason(failure));
        }
    }

    private void count(Path origin, int more) {
        bytes += more;
        if (bytes > maxBytes) {
            throw InstallFailure.failed(origin + ": the plugin needs more than " + maxBytes
                    + " bytes when it is unpacked; if that is right, raise --max-bytes");
        }
    }
}
