/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.catalog;

import io.sluice.log.LogCorruptException;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One version of the object that lists the complete backups. Immutable. Each change is a conditional write, so it fences
 * all who hold an earlier version: a backup is listed only if nobody has changed the catalog since it took its serial.
 * <pre>
 *   nonce        uuid    new for each write, because a store may give equal content an equal version
 *   last serial  int64
 *   distrusted   int64   no backup up to this serial is built on, because damage was found
 *   backups      list of {@link BackupInfo}, the oldest first
 * </pre>
 */
public final class BackupCatalog {
    public static final String FOLDER = "backups/";
    public static final String KEY = FOLDER + "catalog";

    private static final CheckedFormat FORMAT = new CheckedFormat("catalog of backups", 0x534c4243, (short) 1);
    private static final int WRITE_ATTEMPTS = 3;

    private final ObjectStore store;
    private final String version;
    private final long lastSerial;
    private final long distrusted;
    private final List<BackupInfo> backups;

    BackupCatalog(ObjectStore store, String version, long lastSerial, long distrusted, List<BackupInfo> backups) {
        this.store = store;
        this.version = version;
        this.lastSerial = lastSerial;
        this.distrusted = distrusted;
        this.backups = List.copyOf(backups);
    }

    /** Writes nothing. A missing catalog is rebuilt from the manifests. */
    public static BackupCatalog read(ObjectStore store) throws IOException {
        try {
            ObjectStore.Versioned found = store.get(KEY, 0);
            ByteReader in = new ByteReader(FORMAT.open(found.bytes(), 0, "object " + KEY));
            in.uuid();
            return new BackupCatalog(store, found.version(), in.i64(), in.i64(), in.list(BackupInfo::read));
        } catch (ObjectStore.NoSuchObjectException missing) {
            return CatalogRebuild.from(store);
        } catch (LogCorruptException damage) {
            throw new LogCorruptException(
                    damage.getMessage() + ". Delete this object from the store; it is then rebuilt from the backups");
        }
    }

    /** The oldest first. */
    public List<BackupInfo> backups() {
        return backups;
    }

    public Optional<BackupInfo> find(String name) {
        return backups.stream().filter(backup -> backup.name().equals(name)).findFirst();
    }

    /** It may be {@linkplain BackupInfo#damaged damaged}. */
    public Optional<BackupInfo> newest() {
        return backups.stream().reduce((older, newer) -> newer);
    }

    /** The backup whose objects the next one may reuse. */
    public Optional<BackupInfo> base() {
        return newest().filter(backup -> backup.serial() > distrusted);
    }

    public long lastSerial() {
        return lastSerial;
    }

    /** Takes the {@link #lastSerial} of the result for a new backup. */
    public BackupCatalog begin() throws IOException {
        return write(lastSerial + 1, distrusted, backups);
    }

    /** Lists the backup that this version has begun, and drops expired ones in the same write. */
    public BackupCatalog commit(BackupInfo backup, Predicate<BackupInfo> expired) throws IOException {
        return write(
                lastSerial,
                distrusted,
                Stream.concat(backups.stream().filter(expired.negate()), Stream.of(backup))
                        .toList());
    }

    public BackupCatalog remove(BackupInfo backup) throws IOException {
        return write(
                lastSerial,
                distrusted,
                backups.stream()
                        .filter(other -> other.serial() != backup.serial())
                        .toList());
    }

    /** Records what a verification has found. Other backups may share a damaged object, so none of them is built on. */
    public BackupCatalog mark(BackupInfo backup, boolean damaged) throws IOException {
        return write(
                lastSerial,
                damaged ? lastSerial : distrusted,
                backups.stream()
                        .map(one -> one.serial() == backup.serial() ? one.with(one.name(), damaged) : one)
                        .toList());
    }

    private BackupCatalog write(long serial, long distrust, List<BackupInfo> listed) throws IOException {
        byte[] body = new ByteWriter()
                .uuid(UUID.randomUUID())
                .i64(serial)
                .i64(distrust)
                .list(listed, (out, backup) -> backup.write(out))
                .toBytes();
        String written = replace(FORMAT.seal(FORMAT.begin(body.length).put(body)));
        return new BackupCatalog(store, written, serial, distrust, listed);
    }

    private String replace(ByteBuffer content) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return store.replace(KEY, content.duplicate(), version);
            } catch (ObjectStore.ConflictException conflict) {
                // The other writer may be an earlier attempt whose answer was lost.
                ObjectStore.Versioned found = store.get(KEY, 0);
                if (!found.bytes().equals(content)) {
                    throw conflict;
                }
                return found.version();
            } catch (IOException failure) {
                if (attempt == WRITE_ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }
}
