/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import io.sluice.log.file.DiskFullException;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One file of {@linkplain Group groups}, named {@code <number>-<salt>.journal}. Overwriting changes no metadata and is forced
 * quickly, so a file is filled with zeros ahead of its groups, and used again. Each use has a new name with a random salt, which
 * neither old groups nor the records in them can match.
 */
final class JournalFile {
    private static final Pattern NAME = Pattern.compile("(\\d{18})-([0-9a-f]{16})\\.journal");
    private static final int EXTENSION_BYTES_MAX = 1 << 20;

    final long number;

    private final LogFiles files;
    private final Path path;
    private final long salt;
    private LogFile file;
    private LogFile essential;
    private long size;
    private long position;
    private int groups;
    private int groupsBefore;

    JournalFile(LogFiles files, Path folder, long number, long salt) {
        this.files = files;
        this.number = number;
        this.salt = salt;
        this.path = folder.resolve(String.format(Locale.ROOT, "%018d-%016x.journal", number, salt));
    }

    /** Empty if the name is not that of a journal file. */
    static Optional<JournalFile> named(LogFiles files, Path folder, String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new JournalFile(
                        files, folder, Long.parseLong(parts.group(1)), Long.parseUnsignedLong(parts.group(2), 16)))
                : Optional.empty();
    }

    Path path() {
        return path;
    }

    long position() {
        return position;
    }

    int groups() {
        return groups;
    }

    /** How many groups the file with the previous number must have. */
    int groupsBefore() {
        return groupsBefore;
    }

    /** Opens or creates the file. A start on a full disk needs the journal, so its groups may use the reserve. */
    JournalFile open() throws IOException {
        essential = files.essential().create(path);
        file = files.open(path);
        size = file.size();
        return this;
    }

    void follow(JournalFile previous) {
        groupsBefore = previous.groups;
    }

    /** Writes and forces a group, and returns its bytes on the disk. */
    int write(Group group) throws IOException {
        ByteBuffer blocks = group.seal(salt, groups, groupsBefore);
        int bytes = blocks.remaining();
        essential.writeFully(blocks, position);
        position += bytes;
        groups++;
        if (position > size) {
            extend();
        }
        essential.force();
        return bytes;
    }

    private void extend() throws IOException {
        size = position;
        int bytes = (int) Math.min(EXTENSION_BYTES_MAX, position);
        try {
            file.writeFully(ByteBuffer.allocate(bytes), position);
            size += bytes;
        } catch (DiskFullException full) {
            essential.truncate(position);
        }
    }

    /**
     * Shows each intact group with its position.
     *
     * @return false if one is missing before a later one, which no crash explains
     */
    boolean scan(ObjLongConsumer<ByteBuffer> visitor) throws IOException {
        boolean complete = true;
        ByteBuffer header = ByteBuffer.allocate(Group.HEADER_BYTES);
        for (long at = 0; file.readFully(header.clear(), at); ) {
            int bytes = Group.bytes(header, salt);
            ByteBuffer group = bytes > 0 && bytes <= size - at ? read(at, bytes) : null;
            if (group == null || !Group.isIntact(group)) {
                at += Group.BLOCK_BYTES;
                continue;
            }
            complete &= Group.index(group) == groups;
            groups = Group.index(group) + 1;
            groupsBefore = Group.groupsBefore(group);
            visitor.accept(group, at);
            at += Group.aligned(bytes);
        }
        return complete;
    }

    ByteBuffer read(long at, int bytes) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(bytes);
        if (!file.readFully(content, at)) {
            throw new IOException(path + " has become shorter while it was open");
        }
        return content.flip();
    }

    /** Makes this file the empty successor. The caller forces the folder. */
    void recycleAs(JournalFile next) throws IOException {
        close();
        files.essential().replace(path, next.path);
    }

    /** An older file must not outlive a newer one, so the deletion is forced. */
    void delete() throws IOException {
        close();
        files.delete(path);
        files.forceDirectory(path.getParent());
    }

    void close() throws IOException {
        file.close();
        essential.close();
    }
}
