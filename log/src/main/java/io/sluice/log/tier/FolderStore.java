/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.sluice.log.LogCorruptException;
import io.sluice.log.file.LogFiles;
import io.sluice.log.file.NioLogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;

/**
 * Objects as files below a folder, which several processes may share. An object is written as a draft, forced, and renamed under the lock of its key.
 * Drafts and locks are in {@code .work}. The first write creates that folder; if it is gone later, the share was unmounted, and every call fails until it
 * is back. Names that begin with a dot are not objects.
 *
 * <p>Only the wait for a lock has a deadline. How long a file system may hang is an option of its mount.
 */
public final class FolderStore implements ObjectStore {
    /** A draft that nobody has written to for this long has lost its writer. If it has not, that write fails. */
    static final Duration DRAFT_AGE_MAX = Duration.ofHours(1);

    private static final String DRAFT = ".draft";
    private static final int RENAME_ATTEMPTS_MAX = 100;

    /** A segment is copied and forced in slices, because one large force holds up the appends to the same disk. */
    private static final long SLICE_BYTES = 8 << 20;

    /** Partitions tend to roll together, and their copies must leave processors for the clients. */
    private final Semaphore copies =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

    private final LogFiles files;
    private final Path root;
    private final Path work;
    private final FileAttribute<?>[] fileMode;
    private final FileAttribute<?>[] folderMode;
    private volatile boolean used;
    private volatile boolean closed;
    private volatile long sweptMs;
    private volatile Listing unfinished;

    /** Where a full page of a listing has stopped. Only its own thread continues it, so a listing that began later misses nothing. */
    private record Listing(Thread owner, String prefix, String after, PriorityQueue<String> next) {}

    /** Only the owner may read what it writes, because no ACL protects the records here. Touches no file yet. */
    public FolderStore(Path root) {
        this(root, new NioLogFiles());
    }

    /** A store whose files are meant for other programs. The umask decides who may read them. */
    public static FolderStore shared(Path root) {
        return new FolderStore(root, new NioLogFiles(), false);
    }

    FolderStore(Path root, LogFiles files) {
        this(root, files, root.getFileSystem().supportedFileAttributeViews().contains("posix"));
    }

    private FolderStore(Path root, LogFiles files, boolean ownerOnly) {
        this.fileMode = mode(ownerOnly, "rw-------");
        this.folderMode = mode(ownerOnly, "rwx------");
        this.files = files;
        this.root = root.toAbsolutePath().normalize();
        this.work = this.root.resolve(".work");
    }

    private static FileAttribute<?>[] mode(boolean applies, String permissions) {
        return applies
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    @Override
    public void put(String key, Content content) throws IOException {
        write(key, draft -> fillDraft(content, draft), () -> true);
    }

    /** Objects never change in place, so two of them can share a file. */
    @Override
    public void copy(String from, String to) throws IOException {
        Path source = path(from);
        try {
            write(to, draft -> linkToDraft(source, draft), () -> true);
        } catch (IOException noLink) {
            // The file system may have no hard links. Or the draft was swept, because a link is as old as its source.
            write(to, draft -> copyToDraft(from, draft), () -> true);
        }
    }

    private void linkToDraft(Path source, Path draft) throws IOException {
        if (!files.link(source, draft)) {
            throw new IOException("cannot link " + source);
        }
    }

    private void copyToDraft(String key, Path draft) throws IOException {
        try (FileChannel in = open(key)) {
            fillDraft(in, 0, in.size(), ByteBuffer.allocate(0), draft);
        }
    }

    @Override
    public String replace(String key, ByteBuffer bytes, String version) throws IOException {
        write(key, draft -> fillDraft(Content.of(bytes), draft), () -> Objects.equals(version, versionOf(path(key))));
        return digest(bytes);
    }

    private void write(String key, DraftWriter writer, Step<Boolean> condition) throws IOException {
        Path file = path(key);
        call("write", key, () -> {
            prepare();
            Path draft = work.resolve(UUID.randomUUID() + DRAFT);
            try {
                writer.write(draft);
                KeyLocks.run(work, key, () -> {
                    if (!condition.run()) {
                        throw new ConflictException(key);
                    }
                    rename(draft, file);
                });
            } finally {
                Files.deleteIfExists(draft);
            }
            forceFolders(file);
            return null;
        });
    }

    private void prepare() throws IOException {
        if (!used) {
            Files.createDirectories(work, folderMode);
            if (root.getParent() != null && Files.isReadable(root.getParent())) {
                files.forceDirectory(root.getParent());
            }
            used = true;
        }
        long nowMs = System.currentTimeMillis();
        if (nowMs - sweptMs > DRAFT_AGE_MAX.toMillis()) {
            sweptMs = nowMs;
            for (String name : names(work)) {
                Path draft = work.resolve(name);
                if (name.endsWith(DRAFT) && nowMs - draft.toFile().lastModified() > DRAFT_AGE_MAX.toMillis()) {
                    Files.deleteIfExists(draft);
                }
            }
        }
    }

    private void fillDraft(Content content, Path draft) throws IOException {
        FileChannel in = content.fileBytes() == 0 ? null : content.file().channel();
        fillDraft(in, content.position(), content.fileBytes(), content.tail().duplicate(), draft);
    }

    private void fillDraft(FileChannel in, long position, long bytes, ByteBuffer tail, Path draft) throws IOException {
        try (FileChannel out = FileChannel.open(draft, Set.of(CREATE_NEW, WRITE), fileMode)) {
            for (long done = 0; done < bytes; ) {
                long copied = copySlice(in, position + done, bytes - done, out);
                if (copied <= 0) {
                    throw new IOException("the local file ends " + (bytes - done) + " bytes early");
                }
                done += copied;
                if (done < bytes) {
                    out.force(false);
                }
            }
            while (tail.hasRemaining()) {
                out.write(tail);
            }
            out.force(false);
        }
    }

    private long copySlice(FileChannel in, long position, long bytes, FileChannel out) throws IOException {
        copies.acquireUninterruptibly();
        try {
            if (closed) {
                throw new IOException("the store is closed");
            }
            return in.transferTo(position, Math.min(SLICE_BYTES, bytes), out);
        } finally {
            copies.release();
        }
    }

    private void rename(Path draft, Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (NoSuchFileException noFolder) {
                // The folder is new, or it has just gone away with its last object.
                if (attempt == RENAME_ATTEMPTS_MAX || !Files.exists(draft)) {
                    throw noFolder;
                }
                makeFolder(file.getParent());
            }
        }
    }

    /** Never makes the root. */
    private void makeFolder(Path folder) throws IOException {
        if (!folder.equals(root)) {
            makeFolder(folder.getParent());
            try {
                Files.createDirectory(folder, folderMode);
            } catch (FileAlreadyExistsException | NoSuchFileException raced) {
                // The next rename tells.
            }
        }
    }

    /** All of them, because another writer may have made one and not forced it yet. */
    private void forceFolders(Path file) throws IOException {
        for (Path folder = file.getParent(); folder != null && folder.startsWith(root); folder = folder.getParent()) {
            try {
                files.forceDirectory(folder);
            } catch (NoSuchFileException deletedMeanwhile) {
                requireRoot();
            }
        }
    }

    /** The version of a part is good for comparing only, because a digest would need the whole file. */
    @Override
    public Versioned get(String key, long position) throws IOException {
        return call("read", key, () -> {
            try (FileChannel in = open(key)) {
                long size = in.size();
                if (position > 0 && size <= position) {
                    throw endsEarly(key, size);
                }
                ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(size - position));
                fill(key, in, position, bytes);
                bytes.flip();
                return new Versioned(
                        bytes, position == 0 ? digest(bytes) : size + "-" + Files.getLastModifiedTime(path(key)));
            }
        });
    }

    @Override
    public void read(String key, long position, ByteBuffer into) throws IOException {
        call("read", key, () -> {
            try (FileChannel in = open(key)) {
                fill(key, in, position, into);
                return null;
            }
        });
    }

    private FileChannel open(String key) throws IOException {
        try {
            return FileChannel.open(path(key));
        } catch (NoSuchFileException missing) {
            requireRoot();
            throw new NoSuchObjectException(key);
        }
    }

    private void fill(String key, FileChannel in, long position, ByteBuffer into) throws IOException {
        for (long at = position; into.hasRemaining(); ) {
            int read = in.read(into, at);
            if (read < 0) {
                throw endsEarly(key, in.size());
            }
            at += read;
        }
    }

    private LogCorruptException endsEarly(String key, long size) {
        return new LogCorruptException("object " + key + " in " + this + " ends early, after " + size + " bytes");
    }

    /** Reads only the folders that the answer comes from, and asks for the type only of the names that it passes. */
    @Override
    public List<String> list(String prefix, String after) throws IOException {
        return call("list", prefix, () -> {
            List<String> keys = new ArrayList<>();
            PriorityQueue<String> next = resume(prefix, after);
            while (!next.isEmpty() && keys.size() < LIST_MAX) {
                String key = next.poll();
                try {
                    if (key.isEmpty() || key.endsWith("/")) {
                        for (String name : names(key.isEmpty() ? root : path(key))) {
                            String child = key + name;
                            if (!name.startsWith(".") && (child.compareTo(after) > 0 || after.startsWith(child))) {
                                next.add(child);
                            }
                        }
                    } else if (Files.readAttributes(path(key), BasicFileAttributes.class)
                            .isDirectory()) {
                        next.add(key + "/"); // "a-b" comes before "a/b"
                    } else if (key.compareTo(after) > 0) {
                        keys.add(key);
                    }
                } catch (NoSuchFileException gone) {
                    requireRoot();
                }
            }
            if (!next.isEmpty()) {
                unfinished = new Listing(Thread.currentThread(), prefix, keys.get(keys.size() - 1), next);
            }
            return keys;
        });
    }

    /** Without this, each page would read all names of a large folder again. */
    private PriorityQueue<String> resume(String prefix, String after) {
        Listing last = unfinished;
        if (last != null && last.owner().equals(Thread.currentThread())) {
            unfinished = null;
            if (last.prefix().equals(prefix) && last.after().equals(after)) {
                return last.next();
            }
        }
        return new PriorityQueue<>(List.of(prefix));
    }

    private static String[] names(Path folder) throws IOException {
        String[] names = folder.toFile().list(); // faster than a stream of paths, but it does not say why it fails
        if (names != null) {
            return names;
        }
        try (var entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).toArray(String[]::new);
        }
    }

    @Override
    public void delete(String key) throws IOException {
        Path file = path(key);
        call("delete", key, () -> {
            prepare();
            KeyLocks.run(work, key, () -> Files.deleteIfExists(file));
            try {
                for (Path folder = file.getParent(); !folder.equals(root); folder = folder.getParent()) {
                    Files.deleteIfExists(folder);
                }
            } catch (DirectoryNotEmptyException inUse) {
                // So are the folders above it.
            }
            return null;
        });
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public String toString() {
        return "the folder " + root;
    }

    private <T> T call(String verb, String key, Step<T> step) throws IOException {
        try {
            requireRoot();
            return step.run();
        } catch (NoSuchObjectException | ConflictException | LogCorruptException answer) {
            throw answer;
        } catch (IOException failure) {
            String cause = failure.getClass() == IOException.class ? failure.getMessage() : failure.toString();
            throw new IOException("cannot " + verb + " " + key + " in " + this + ": " + cause, failure);
        }
    }

    private void requireRoot() throws IOException {
        boolean usedBefore = used;
        if (Files.isDirectory(work)) {
            used = true;
        } else if (usedBefore) {
            throw new IOException("it has vanished or cannot be entered. Check that it is mounted");
        }
    }

    private Path path(String key) {
        Path path = root.resolve(key);
        if (key.isEmpty() || key.startsWith(".") || key.contains("/.") || !path.startsWith(root)) {
            throw new IllegalArgumentException("not a key: " + key);
        }
        return path;
    }

    private String versionOf(Path file) throws IOException {
        ByteBuffer bytes = files.readWhole(file);
        return bytes == null ? null : digest(bytes);
    }

    private static String digest(ByteBuffer bytes) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(bytes.duplicate());
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    @FunctionalInterface
    private interface DraftWriter {
        void write(Path draft) throws IOException;
    }

    @FunctionalInterface
    private interface Step<T> {
        T run() throws IOException;
    }
}
