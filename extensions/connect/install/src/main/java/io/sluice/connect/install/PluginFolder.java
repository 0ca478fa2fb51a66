/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The plugins of a node, locked against other installers. A plugin appears and disappears with one rename, so that the
 * node never sees half of it. The node ignores names that begin with a dot.
 *
 * <pre>
 *   plugins/
 *     NAME/         a plugin
 *     .lock
 *     .install/     new/ is the draft, old/ what it replaces; what a killed command leaves, the next one deletes
 * </pre>
 */
final class PluginFolder implements AutoCloseable {
    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));
    private static final boolean WINDOWS = System.getProperty("os.name").startsWith("Windows");

    private final Path path;
    private final Path work;
    private final FileChannel lock;

    private PluginFolder(Path path, FileChannel lock) {
        this.path = path;
        this.work = path.resolve(".install");
        this.lock = lock;
    }

    /** Creates the folder if necessary, and waits until no other installer uses it. */
    static PluginFolder open(Path path) throws IOException {
        create(path);
        Path file = path.resolve(".lock");
        FileChannel lock =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        try {
            inheritOwner(file, path);
            lock.lock();
            PluginFolder folder = new PluginFolder(path, lock);
            delete(folder.work);
            create(folder.work);
            return folder;
        } catch (IOException failure) {
            lock.close();
            throw failure;
        }
    }

    /** The installed plugins, sorted. */
    static List<String> names(Path path) throws IOException {
        if (Files.notExists(path)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    Path plugin(String name) {
        return path.resolve(name);
    }

    /** A folder that is deleted at the end. */
    Path temporary(String name) throws IOException {
        return Files.createDirectories(work.resolve(name));
    }

    /** Whether the plugin consists of exactly these files. */
    boolean has(String name, Draft draft) throws IOException {
        Path plugin = plugin(name);
        List<Path> files = files(draft.folder());
        if (!Files.isDirectory(plugin) || !files(plugin).equals(files)) {
            return false;
        }
        for (Path file : files) {
            if (Files.mismatch(plugin.resolve(file), draft.folder().resolve(file)) >= 0) {
                return false;
            }
        }
        return true;
    }

    void put(String name, Draft draft) throws IOException {
        for (Path file : tree(draft.folder())) {
            inheritOwner(file, path);
            force(file);
        }
        if (Files.exists(plugin(name), LinkOption.NOFOLLOW_LINKS)) {
            remove(name);
        }
        Files.move(draft.folder(), plugin(name), StandardCopyOption.ATOMIC_MOVE);
        force(path);
    }

    void remove(String name) throws IOException {
        Files.move(plugin(name), work.resolve("old"), StandardCopyOption.ATOMIC_MOVE);
        force(path);
    }

    /** Windows can't open a folder, and needs no force of its entries. */
    private static void force(Path file) throws IOException {
        boolean isFolder = Files.isDirectory(file);
        if (!isFolder || !WINDOWS) {
            try (FileChannel channel =
                    FileChannel.open(file, isFolder ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
                channel.force(true);
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            delete(work);
        } finally {
            lock.close();
        }
    }

    private static void create(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            create(folder.getParent());
            Files.createDirectories(folder);
            inheritOwner(folder, folder.getParent());
            force(folder.getParent());
        }
    }

    /** After {@code sudo}, the node's user must still be able to read its plugins and to write beside them. */
    private static void inheritOwner(Path file, Path folder) throws IOException {
        if (ROOT) {
            PosixFileAttributes wanted = Files.readAttributes(folder, PosixFileAttributes.class);
            PosixFileAttributeView view =
                    Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            if (!view.getOwner().equals(wanted.owner())) {
                view.setOwner(wanted.owner());
                view.setGroup(wanted.group());
            }
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        return tree(folder).stream()
                .filter(Files::isRegularFile)
                .map(folder::relativize)
                .toList();
    }

    /** Files before their folders. Links are not followed. */
    private static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        }
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            for (Path file : tree(folder)) {
                Files.delete(file);
            }
        }
    }
}
