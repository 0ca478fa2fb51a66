/* SPDX-License-Identifier: Apache-2.0 */
package build;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.TimeZone;

/**
 * Unpacks the native libraries for Linux, so that they load where no writable folder allows execution. The arguments are
 * the distribution's lib/ and the version of zstd-jni.
 *
 * <pre>
 *   native/Linux-ARCH/         the codecs and the terminal
 *   native/Linux-ARCH/netty/   apart, because a plugin of Connect with another Netty must not find them
 *   sql/native/                RocksDB
 * </pre>
 */
final class UnpackNativeLibraries {
    /** What each library calls it. */
    private record Architecture(String linux, String java, String netty, String jline, String rocksDb) {}

    private static final List<Architecture> ARCHITECTURES = List.of(
            new Architecture("x86_64", "amd64", "x86_64", "x86_64", "linux64"),
            new Architecture("aarch64", "aarch64", "aarch_64", "arm64", "linux-aarch64"));

    public static void main(String[] args) throws IOException, URISyntaxException {
        // The times in a rewritten jar would depend on the zone, and so would the archive.
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        Path lib = Path.of(args[0]);
        // The manifests name the right jars, even if an earlier build has left other versions.
        URL[] programs = {
            lib.resolve("sluice.jar").toUri().toURL(),
            lib.resolve("sql/sluice-sql.jar").toUri().toURL()
        };
        URL rocksDb;
        try (URLClassLoader jars = new URLClassLoader(programs, null)) {
            for (Architecture arch : ARCHITECTURES) {
                Path folder = lib.resolve("native/Linux-" + arch.linux);
                Path netty = Files.createDirectories(folder.resolve("netty"));
                copy(jars, "linux/" + arch.java, "libzstd-jni-" + args[1] + ".so", folder);
                copy(jars, "net/jpountz/util/linux/" + arch.java, "liblz4-java.so", folder);
                copy(jars, "org/xerial/snappy/native/Linux/" + arch.linux, "libsnappyjava.so", folder);
                copy(jars, "org/jline/nativ/Linux/" + arch.jline, "libjlinenative.so", folder);
                copy(jars, "META-INF/native", "libnetty_transport_native_epoll_" + arch.netty + ".so", netty);
                copy(jars, "META-INF/native", "libnetty_tcnative_linux_" + arch.netty + ".so", netty);
            }
            rocksDb = jars.getResource("org/rocksdb/RocksDB.class");
        }
        URL jar = ((JarURLConnection) rocksDb.openConnection()).getJarFileURL();
        moveRocksDb(Path.of(jar.toURI()));
    }

    private static void copy(ClassLoader jars, String from, String name, Path folder) throws IOException {
        try (InputStream library = jars.getResourceAsStream(from + "/" + name)) {
            if (library == null) {
                throw new IOException("no jar of the distribution has " + from + "/" + name);
            }
            Files.copy(library, folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** These are too large to ship twice. */
    private static void moveRocksDb(Path jar) throws IOException {
        Path folder = Files.createDirectories(jar.resolveSibling("native"));
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            for (Architecture arch : ARCHITECTURES) {
                Path packed = entries.getPath("librocksdbjni-" + arch.rocksDb + ".so");
                // RocksDB looks for this name in a folder that it is given.
                Path unpacked = folder.resolve("librocksdbjnijni-" + arch.rocksDb + ".so");
                if (Files.exists(packed) || !Files.exists(unpacked)) {
                    Files.copy(packed, unpacked, StandardCopyOption.REPLACE_EXISTING);
                    Files.delete(packed);
                }
            }
        }
    }
}
