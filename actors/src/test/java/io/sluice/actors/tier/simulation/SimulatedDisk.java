/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.log.file.DiskFullException;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** One folder in memory. Its process can die before any change, and a power loss keeps any part of what was not forced. */
public final class SimulatedDisk implements LogFiles {
    /** Not an IOException, because a dead process tidies nothing up. */
    public static final class Death extends RuntimeException {
        private static final long serialVersionUID = 1;

        Death() {
            super("the process has died", null, false, false);
        }
    }

    /** A file was created, renamed, or deleted, and the folder is not forced yet. Unused parts are null. */
    private record Change(String from, String to, HeapFile file) {
        void apply(Map<String, HeapFile> names) {
            names.remove(from);
            if (to != null) {
                names.put(to, file);
            }
        }
    }

    private final InstantSource clock;
    private final Map<String, HeapFile> files = new HashMap<>();
    private final Map<String, HeapFile> forced = new HashMap<>();
    private final List<Change> unforced = new ArrayList<>();
    private int changesLeft = Integer.MAX_VALUE;
    private boolean full;

    public SimulatedDisk(InstantSource clock) {
        this.clock = clock;
    }

    /** This affects only the small files beside the segments. */
    public void setFull(boolean full) {
        this.full = full;
    }

    @Override
    public void writeAtomically(Path file, ByteBuffer content, boolean durable) throws IOException {
        if (full) {
            throw new DiskFullException("No space left on device", null);
        }
        LogFiles.super.writeAtomically(file, content, durable);
    }

    public void dieAfter(int changes) {
        changesLeft = changes;
    }

    /** The content of a file changes without its process. All that was written has reached the disk before. */
    public void damage(Path file, byte[] content) throws NoSuchFileException {
        open(file).bytes = content;
        forceAll();
    }

    /** A process that has the file open can still read it. */
    public void lose(Path file) {
        unforced.add(new Change(name(file), null, files.remove(name(file))));
        forceAll();
    }

    private void forceAll() {
        forceChanges();
        files.values().forEach(file -> file.forced = file.bytes);
    }

    /** Names and contents are lost independently of each other. */
    public void losePower(SplittableRandom random) {
        unforced.removeIf(change -> random.nextBoolean());
        forceChanges();
        files.clear();
        files.putAll(forced);
        for (HeapFile file : files.values()) {
            int kept = random.nextInt(3);
            if (kept == 0) {
                file.bytes = file.forced;
            } else if (kept == 1 && file.bytes.length > file.forced.length) {
                file.bytes = Arrays.copyOf(file.bytes, random.nextInt(file.forced.length, file.bytes.length));
            }
            file.forced = file.bytes;
        }
    }

    private void forceChanges() {
        unforced.forEach(change -> change.apply(forced));
        unforced.clear();
    }

    private void mayDie() {
        if (changesLeft-- <= 0) {
            throw new Death();
        }
    }

    private void make(Change change) {
        mayDie();
        change.apply(files);
        unforced.add(change);
    }

    private static String name(Path file) {
        String path = file.toString();
        return path.substring(path.lastIndexOf(file.getFileSystem().getSeparator()) + 1);
    }

    @Override
    public HeapFile open(Path file) throws NoSuchFileException {
        HeapFile found = files.get(name(file));
        if (found == null) {
            throw new NoSuchFileException(file.toString());
        }
        return found;
    }

    @Override
    public LogFile create(Path file) {
        String name = name(file);
        if (!files.containsKey(name)) {
            make(new Change(null, name, new HeapFile()));
        }
        return files.get(name);
    }

    @Override
    public List<Entry> list(Path folder) {
        List<Entry> entries = new ArrayList<>();
        files.forEach((name, file) -> entries.add(new Entry(name, file.size())));
        return entries;
    }

    @Override
    public long lastWrittenMs(Path file) throws IOException {
        return open(file).writtenMs;
    }

    @Override
    public ByteBuffer readWhole(Path file) {
        HeapFile found = files.get(name(file));
        return found == null ? null : ByteBuffer.wrap(found.bytes.clone());
    }

    @Override
    public void replace(Path from, Path to) throws IOException {
        make(new Change(name(from), name(to), open(from)));
    }

    @Override
    public void delete(Path file) {
        String name = name(file);
        if (files.containsKey(name)) {
            make(new Change(name, null, null));
        }
    }

    @Override
    public void forceDirectory(Path folder) {
        mayDie();
        forceChanges();
    }

    @Override
    public void makeDirectories(Path folder) {}

    @Override
    public void deleteFolder(Path folder) {}

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(files).forEach((name, file) -> text.append(name + ":" + file.size() + " "));
        return text.toString().replaceAll("\\b0+(?=\\d)", "");
    }

    /** Its arrays are replaced, never changed. */
    final class HeapFile implements LogFile {
        private byte[] bytes = new byte[0];
        private byte[] forced = bytes;
        private long writtenMs;

        @Override
        public long append(ByteBuffer[] buffers, int offset, int length) {
            return append(buffers[offset]);
        }

        @Override
        public int append(ByteBuffer buffer) {
            mayDie();
            int length = buffer.remaining();
            bytes = Arrays.copyOf(bytes, bytes.length + length);
            buffer.get(bytes, bytes.length - length, length);
            writtenMs = clock.millis();
            return length;
        }

        @Override
        public int read(ByteBuffer into, long position) {
            if (position >= bytes.length) {
                return -1;
            }
            int length = (int) Math.min(into.remaining(), bytes.length - position);
            into.put(bytes, (int) position, length);
            return length;
        }

        @Override
        public long size() {
            return bytes.length;
        }

        @Override
        public void truncate(long size) {
            if (size < bytes.length) {
                mayDie();
                bytes = Arrays.copyOf(bytes, (int) size);
            }
        }

        @Override
        public void force() {
            mayDie();
            forced = bytes;
        }

        @Override
        public FileChannel channel() {
            throw new UnsupportedOperationException("nothing is sent to a socket");
        }

        @Override
        public void close() {}
    }
}
