/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import io.sluice.log.file.DiskFullException;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/**
 * A disk in memory that promises no more than POSIX. A power loss takes any unforced page, size or folder entry, each by itself.
 * A failed force drops the dirty pages, as Linux does: they can still be read, and no later force writes them.
 */
final class PowerDisk implements LogFiles {
    static final Path HOME = Path.of("/data");

    /** Small pages give small batches many borders. */
    private static final int PAGE_BYTES = 64;

    /** The process has died. It is no exception of the log's, so nothing tidies up. */
    static final class Crash extends Error {
        private static final long serialVersionUID = 1;

        Crash() {
            super("the process has died", null, false, false);
        }
    }

    private static final class Inode {
        final boolean folder;
        final Map<String, Inode> names = new LinkedHashMap<>();
        final List<Consumer<Map<String, Inode>>> unforcedNames = new ArrayList<>();
        final BitSet dirty = new BitSet();
        Map<String, Inode> forcedNames = new LinkedHashMap<>();
        byte[] cached = new byte[0];
        byte[] stored = new byte[0];

        Inode(boolean folder) {
            this.folder = folder;
        }

        void change(Consumer<Map<String, Inode>> change) {
            change.accept(names);
            unforcedNames.add(change);
        }

        void store(int page) {
            int from = page * PAGE_BYTES;
            for (int at = from; at < Math.min(from + PAGE_BYTES, stored.length); at++) {
                stored[at] = at < cached.length ? cached[at] : 0;
            }
        }

        void soil(int from, int to) {
            dirty.set(from / PAGE_BYTES, (to + PAGE_BYTES - 1) / PAGE_BYTES);
        }
    }

    Mistake mistake = Mistake.NONE;

    /** Runs before a force returns. What it writes has missed that force. */
    Consumer<Path> whileForcing = path -> {};

    /** No file can grow. */
    boolean isFull;

    int forces;
    int failedForces;

    private final Inode home = new Inode(true);
    private int operationsLeft = Integer.MAX_VALUE;
    private int forcesLeft = Integer.MAX_VALUE;

    void crashAfter(int operations) {
        operationsLeft = operations;
    }

    void failForceAfter(int count) {
        forcesLeft = count;
    }

    void losePower(Random random) {
        losePower(home, random, random.nextInt(5) / 4.0);
    }

    private static void losePower(Inode inode, Random random, double kept) {
        inode.unforcedNames.stream()
                .filter(change -> random.nextDouble() < kept)
                .forEachOrdered(change -> change.accept(inode.forcedNames));
        inode.unforcedNames.clear();
        inode.names.clear();
        inode.names.putAll(inode.forcedNames);
        inode.names.values().forEach(child -> losePower(child, random, kept));
        int least = Math.min(inode.stored.length, inode.cached.length);
        int between = least + random.nextInt(Math.abs(inode.stored.length - inode.cached.length) + 1);
        int size = random.nextInt(4) == 0
                ? between
                : random.nextDouble() < kept ? inode.cached.length : inode.stored.length;
        inode.stored = Arrays.copyOf(inode.stored, size);
        inode.dirty.stream().filter(page -> random.nextDouble() < kept).forEach(inode::store);
        inode.dirty.clear();
        inode.cached = inode.stored.clone();
    }

    void flipBit(Path file, int at) throws NoSuchFileException {
        require(file).cached[at] ^= 1;
        require(file).stored[at] ^= 1;
    }

    private void operation() {
        if (operationsLeft-- <= 0) {
            throw new Crash();
        }
    }

    private Inode find(Path path) {
        if (path.equals(HOME)) {
            return home;
        }
        Inode parent = find(path.getParent());
        return parent == null ? null : parent.names.get(name(path));
    }

    private Inode require(Path path) throws NoSuchFileException {
        Inode inode = find(path);
        if (inode == null) {
            throw new NoSuchFileException(path.toString());
        }
        return inode;
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }

    private void add(Path path, boolean folder) throws NoSuchFileException {
        operation();
        Inode inode = new Inode(folder);
        require(path.getParent()).change(names -> names.put(name(path), inode));
    }

    @Override
    public LogFile open(Path file) throws NoSuchFileException {
        return new OpenFile(file, require(file));
    }

    @Override
    public LogFile create(Path file) throws NoSuchFileException {
        if (find(file) == null) {
            add(file, false);
        }
        return open(file);
    }

    @Override
    public boolean exists(Path folder) {
        return find(folder) != null;
    }

    @Override
    public List<Entry> list(Path folder) {
        Inode inode = find(folder);
        return inode == null || !inode.folder
                ? List.of()
                : inode.names.entrySet().stream()
                        .map(entry -> new Entry(entry.getKey(), entry.getValue().cached.length))
                        .toList();
    }

    @Override
    public long lastWrittenMs(Path file) {
        return 0;
    }

    @Override
    public void setLastWritten(Path file, long timeMs) {}

    @Override
    public ByteBuffer readWhole(Path file) {
        Inode inode = find(file);
        return inode == null ? null : ByteBuffer.wrap(inode.cached.clone());
    }

    @Override
    public void makeDirectories(Path folder) throws NoSuchFileException {
        if (find(folder) == null) {
            makeDirectories(folder.getParent());
            add(folder, true);
        }
    }

    @Override
    public void replace(Path from, Path to) throws NoSuchFileException {
        operation();
        Inode inode = require(from);
        require(from.getParent()).change(names -> {
            names.remove(name(from));
            names.put(name(to), inode);
        });
    }

    @Override
    public void delete(Path file) throws NoSuchFileException {
        if (find(file) != null) {
            operation();
            require(file.getParent()).change(names -> names.remove(name(file)));
        }
    }

    @Override
    public void deleteFolder(Path folder) throws NoSuchFileException {
        delete(folder);
    }

    @Override
    public void forceDirectory(Path folder) throws NoSuchFileException {
        operation();
        forces++;
        Inode inode = require(folder);
        if (!mistake.skipsForceOf(folder)) {
            inode.unforcedNames.clear();
            inode.forcedNames = new LinkedHashMap<>(inode.names);
        }
    }

    private final class OpenFile implements LogFile {
        private final Path path;
        private final Inode inode;

        OpenFile(Path path, Inode inode) {
            this.path = path;
            this.inode = inode;
        }

        @Override
        public long append(ByteBuffer[] buffers, int offset, int length) throws IOException {
            return append(buffers[offset]);
        }

        @Override
        public int append(ByteBuffer buffer) throws IOException {
            int bytes = buffer.remaining();
            write(buffer, inode.cached.length);
            return bytes;
        }

        @Override
        public void writeFully(ByteBuffer buffer, long position) throws IOException {
            if (mistake != Mistake.TRUSTS_THE_PAGE_CACHE || !name(path).endsWith(".log")) {
                write(buffer, (int) position);
            }
        }

        private void write(ByteBuffer buffer, int at) throws IOException {
            operation();
            int end = at + buffer.remaining();
            if (end > inode.cached.length && isFull) {
                throw new DiskFullException("No space left on device", null);
            } else if (end > inode.cached.length) {
                inode.cached = Arrays.copyOf(inode.cached, end);
            }
            buffer.get(inode.cached, at, end - at);
            inode.soil(at, end);
        }

        @Override
        public int read(ByteBuffer into, long position) {
            if (position >= inode.cached.length) {
                return -1;
            }
            int bytes = (int) Math.min(into.remaining(), inode.cached.length - position);
            into.put(inode.cached, (int) position, bytes);
            return bytes;
        }

        @Override
        public long size() {
            return inode.cached.length;
        }

        @Override
        public void truncate(long size) {
            if (size < inode.cached.length) {
                operation();
                inode.soil((int) size, inode.cached.length);
                inode.cached = Arrays.copyOf(inode.cached, (int) size);
            }
        }

        @Override
        public void force() throws IOException {
            operation();
            forces++;
            if (forcesLeft-- == 0) {
                failedForces++;
                inode.dirty.clear();
                throw new IOException("Input/output error");
            }
            if (!mistake.skipsForceOf(path)) {
                inode.stored = Arrays.copyOf(inode.stored, inode.cached.length);
                inode.dirty.stream().forEach(inode::store);
                inode.dirty.clear();
            }
            whileForcing.accept(path);
        }

        @Override
        public FileChannel channel() {
            throw new AssertionError("the simulation sends no file");
        }

        @Override
        public void close() {}
    }
}
