/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import io.sluice.cluster.StartupException;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.PartitionFolders;
import io.sluice.cluster.voters.KnownVoters;
import io.sluice.log.file.DiskReserve;
import io.sluice.log.file.LogFiles;
import io.sluice.log.file.NioLogFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's data directory: locked while the node runs, and marked with who it belongs to.
 *
 * <pre>
 *   data/
 *     lock              held by the process that uses the directory
 *     node.properties   format.version=2, node.id, directory.id, cluster.id (once it is known)
 *     voters.properties see KnownVoters
 *     journal/          see Journal
 *     replica-state     journal of promised and synced epochs
 *     reserve           space for starting and deleting when the disk is full
 *     tier/             the default object store
 *     tier-cache/       records downloaded from the object store; emptied at each start
 *     topics/           see PartitionFolders
 * </pre>
 */
public final class DataDirectory implements AutoCloseable {
    static final int FORMAT_VERSION = 2;

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    private final Path path;
    private final DirectoryLock lock;
    private final int nodeId;
    private final UUID directoryId;
    private final KnownVoters voters;
    private volatile String clusterId;
    private int formatVersion = FORMAT_VERSION;

    private DataDirectory(Path path, DirectoryLock lock, int nodeId, UUID directoryId, String clusterId) {
        this.path = path;
        this.lock = lock;
        this.nodeId = nodeId;
        this.directoryId = directoryId;
        this.voters = KnownVoters.open(path);
        this.clusterId = clusterId;
    }

    /** @throws StartupException if the directory can't be this node's */
    public static DataDirectory open(Path path, int nodeId) {
        try {
            create(path.toAbsolutePath());
        } catch (FileAlreadyExistsException file) {
            throw new StartupException("data directory " + path + " is a file: choose another path with --data");
        } catch (IOException unusable) {
            throw new StartupException("data directory " + path + " can't be created: " + describe(unusable), unusable);
        }
        DirectoryLock lock = null;
        try {
            lock = DirectoryLock.take(path);
            if (lock == null) {
                throw new StartupException("data directory " + path
                        + " is in use by another node: stop that node, or choose another directory with --data");
            }
            return read(path, lock, nodeId);
        } catch (IOException unusable) {
            closeQuietly(lock);
            throw new StartupException("data directory " + path + " can't be used: " + describe(unusable), unusable);
        } catch (StartupException refused) {
            closeQuietly(lock);
            throw refused;
        }
    }

    /** Forces the name of each new folder, because a power loss could otherwise take the folder with all that was forced into it. */
    private static void create(Path folder) throws IOException {
        Path existing = folder;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        Files.createDirectories(folder);
        for (Path created = folder; !created.equals(existing); created = created.getParent()) {
            if (Files.isReadable(created.getParent())) {
                new NioLogFiles().forceDirectory(created.getParent());
            }
        }
    }

    /**
     * Keeps other users away from the credentials in the metadata.
     *
     * @param everything whether the records are confidential too; otherwise monitoring that reads this directory keeps working
     */
    public void protect(boolean everything) throws IOException {
        Path metadata = Files.createDirectories(new PartitionFolders(path)
                .folder(TopicNames.METADATA, EntityIds.METADATA_TOPIC_ID, 0)
                .getParent());
        for (Path folder : everything ? List.of(metadata, path) : List.of(metadata)) {
            try {
                OwnerOnly.restrict(folder);
            } catch (IOException failure) {
                LOG.warn(
                        "can't set the mode of {} to 0700; check that other users can't read it: {}",
                        folder,
                        describe(failure));
            }
        }
    }

    /** Holds back so much of this directory's disk. */
    public DiskReserve reserve(long bytes) throws IOException {
        DiskReserve reserve = DiskReserve.open(path.resolve("reserve"), bytes);
        voters.useReserve(reserve);
        return reserve;
    }

    /** Comes before the journal is written, because a release that does not replay it would lose records. */
    public void raiseFormat(LogFiles files) throws IOException {
        if (formatVersion < FORMAT_VERSION) {
            write(files, path, nodeId, directoryId, clusterId);
            formatVersion = FORMAT_VERSION;
        }
    }

    public Path path() {
        return path;
    }

    public UUID directoryId() {
        return directoryId;
    }

    public KnownVoters voters() {
        return voters;
    }

    /** Null until the cluster is known. */
    public String clusterId() {
        return clusterId;
    }

    /** @throws StartupException if the directory belongs to another cluster */
    public void joinCluster(String id) {
        if (clusterId != null && !clusterId.equals(id)) {
            throw new StartupException("data directory " + path + " belongs to cluster " + clusterId
                    + ", but the metadata belongs to cluster " + id);
        }
        if (clusterId == null) {
            clusterId = id;
            try {
                write(new NioLogFiles(), path, nodeId, directoryId, id);
            } catch (IOException unusable) {
                throw new StartupException(path + " can't be written: " + describe(unusable), unusable);
            }
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    private static DataDirectory read(Path path, DirectoryLock lock, int nodeId) throws IOException {
        Path file = path.resolve("node.properties");
        Properties properties = new Properties();
        try (var in = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            properties.load(in);
        } catch (NoSuchFileException fresh) {
            UUID directoryId = UUID.randomUUID();
            write(new NioLogFiles(), path, nodeId, directoryId, null);
            return new DataDirectory(path, lock, nodeId, directoryId, null);
        } catch (IllegalArgumentException | java.nio.charset.MalformedInputException garbage) {
            throw new StartupException(file + " is damaged: expected a properties file");
        }
        check(file, properties, nodeId);
        DataDirectory found = new DataDirectory(
                path,
                lock,
                nodeId,
                UUID.fromString(properties.getProperty("directory.id")),
                properties.getProperty("cluster.id"));
        found.formatVersion = number(file, properties, "format.version");
        return found;
    }

    private static void check(Path file, Properties properties, int nodeId) {
        int version = number(file, properties, "format.version");
        if (version > FORMAT_VERSION) {
            throw new StartupException(file + " has format version " + version
                    + ", written by a newer release; this one supports version " + FORMAT_VERSION);
        }
        int owner = number(file, properties, "node.id");
        if (owner != nodeId) {
            throw new StartupException(file + " belongs to node " + owner + ", this is node " + nodeId
                    + ": start with node.id=" + owner + " or with another data directory");
        }
        try {
            UUID.fromString(String.valueOf(properties.getProperty("directory.id")));
        } catch (IllegalArgumentException garbage) {
            throw new StartupException(file + " has no valid directory.id");
        }
    }

    private static int number(Path file, Properties properties, String key) {
        String value = properties.getProperty(key);
        try {
            return Integer.parseInt(String.valueOf(value).strip());
        } catch (NumberFormatException garbage) {
            throw new StartupException(
                    file + (value == null ? " has no " + key : " has an invalid " + key + ": " + value));
        }
    }

    private static void write(LogFiles files, Path path, int nodeId, UUID directoryId, String clusterId)
            throws IOException {
        String content = "# Sluice: which node this directory belongs to. Do not edit.\n"
                + "format.version=" + FORMAT_VERSION + "\n"
                + "node.id=" + nodeId + "\n"
                + "directory.id=" + directoryId + "\n"
                + (clusterId == null ? "" : "cluster.id=" + clusterId + "\n");
        files.writeAtomically(path.resolve("node.properties"), StandardCharsets.UTF_8.encode(content), true);
    }

    private static String describe(IOException failure) {
        return failure instanceof AccessDeniedException denied
                ? "no permission for " + denied.getFile()
                : failure.getMessage();
    }

    private static void closeQuietly(DirectoryLock lock) {
        try {
            if (lock != null) {
                lock.close();
            }
        } catch (IOException ignored) {
            // the start fails with a better reason
        }
    }
}
