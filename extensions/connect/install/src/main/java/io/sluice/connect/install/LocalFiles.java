/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/** Brings a jar, a folder or an archive into a draft. The content tells the kind of an archive, because browsers rename and unpack downloads. */
final class LocalFiles {
    private static final int TAR_HEADER_BYTES = 512;

    private LocalFiles() {}

    static void add(Path source, Draft draft) throws IOException {
        if (Files.isDirectory(source)) {
            addFolder(source, draft);
        } else if (Draft.isJar(source)) {
            draft.copy(source, source.getFileName().toString());
        } else {
            addArchive(source, draft);
        }
    }

    private static void addFolder(Path source, Draft draft) throws IOException {
        if (draft.folder().toRealPath().startsWith(source.toRealPath())) {
            throw InstallFailure.usage(source + " contains the node's plugins; name the folder of one plugin");
        }
        try (Stream<Path> files = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
            // A jar that is a broken link must not be left out silently.
            for (Path file : files.filter(file -> Files.isRegularFile(file) || !Files.exists(file))
                    .toList()) {
                draft.copy(file, source.relativize(file).toString());
            }
        }
    }

    private static void addArchive(Path source, Draft draft) throws IOException {
        byte[] start;
        try (InputStream in = Files.newInputStream(source)) {
            start = in.readNBytes(TAR_HEADER_BYTES);
        }
        boolean gzip = GzipCompressorInputStream.matches(start, start.length);
        try {
            if (gzip || TarArchiveInputStream.matches(start, start.length)) {
                addTar(source, gzip, draft);
            } else if (ZipArchiveInputStream.matches(start, start.length)) {
                addZip(source, draft);
            } else {
                throw InstallFailure.failed(
                        source + " is not a zip, tar.gz or jar file; a failed download may have saved an error page");
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            throw InstallFailure.damaged(source, InstallFailure.reason(unreadable));
        }
    }

    private static void addZip(Path source, Draft draft) throws IOException {
        try (ZipFile zip = ZipFile.builder().setPath(source).get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                if (entry.isUnixSymlink()) {
                    throw link(source, entry.getName());
                }
                if (!zip.canReadEntryData(entry)) {
                    throw InstallFailure.failed(source + ": the entry " + entry.getName()
                            + " is encrypted, or compressed in an unknown way; unpack it, and install the folder");
                }
                if (!entry.isDirectory() && !entry.getName().endsWith("\\")) {
                    try (CheckedInputStream content = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                        draft.add(source, entry.getName(), content);
                        if (content.getChecksum().getValue() != entry.getCrc()) {
                            throw InstallFailure.damaged(source, "wrong checksum of " + entry.getName());
                        }
                    }
                }
            }
        }
    }

    private static void addTar(Path source, boolean gzip, Draft draft) throws IOException {
        try (InputStream file = new BufferedInputStream(Files.newInputStream(source));
                InputStream plain = gzip ? new GZIPInputStream(file) : file;
                TarArchiveInputStream tar = new TarArchiveInputStream(plain)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.isSymbolicLink() || entry.isLink()) {
                    throw link(source, entry.getName());
                }
                if (!entry.isDirectory()) {
                    draft.add(source, entry.getName(), tar);
                }
            }
            plain.transferTo(OutputStream.nullOutputStream()); // gzip has its checksum at the end
        }
    }

    private static InstallFailure link(Path source, String name) {
        return InstallFailure.failed(source + ": the entry " + name + " is a link, which could leave the plugin's"
                + " folder; if you trust the archive, unpack it, and install the folder");
    }
}
