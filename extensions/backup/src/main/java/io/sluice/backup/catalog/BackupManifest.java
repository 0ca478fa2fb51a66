/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.catalog;

import io.sluice.log.backup.BackupKey;
import io.sluice.log.backup.BackupObjects;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;

/**
 * What one backup consists of. It is written after all its other objects.
 * <pre>
 *   contents  bytes   {@link BackupInfo} | restores int32 | list of {@link PartitionBackup}
 *   metadata  rest    with a key: encrypted, and bound to the MAC of the contents
 * </pre>
 *
 * @param restores how often the cluster had been restored
 * @param metadata see {@link io.sluice.backup.tiered.SavedMetadata}
 */
public record BackupManifest(BackupInfo info, int restores, List<PartitionBackup> partitions, ByteBuffer metadata) {
    static final String FOLDER = BackupCatalog.FOLDER + "manifests/";

    private static final CheckedFormat FORMAT = new CheckedFormat("manifest of a backup", 0x534c4246, (short) 1);

    /**
     * The key has authenticated the result if that says that it is {@linkplain BackupInfo#encrypted encrypted}.
     *
     * @param key may be null
     * @throws BackupKey.WrongKeyException if the backup needs another one
     */
    public static BackupManifest read(ObjectStore store, long serial, BackupKey key) throws IOException {
        BackupManifest stored = readStored(store, serial);
        if (!stored.info.encrypted()) {
            return stored;
        }
        String what = "backup " + stored.info.name();
        if (key == null) {
            throw new BackupKey.WrongKeyException(what);
        }
        return new BackupManifest(
                stored.info,
                stored.restores,
                stored.partitions,
                key.decrypt(stored.metadata, purpose(key, stored.contents()), what));
    }

    /** Leaves the metadata encrypted, so that a backup whose key is lost can still be deleted. */
    static BackupManifest readStored(ObjectStore store, long serial) throws IOException {
        String what = "object " + key(serial);
        ByteBuffer body = FORMAT.open(store.get(key(serial), 0).bytes(), Integer.BYTES, what);
        BackupManifest manifest = ByteReader.readAll(
                new ByteReader(body).bytes(),
                in -> new BackupManifest(
                        BackupInfo.read(in), in.i32(), in.list(BackupManifest::readPartition), body.slice()));
        if (manifest.info.serial() != serial) {
            throw CheckedFormat.corrupt(what, "belongs to another backup");
        }
        return manifest;
    }

    /** @param key null unless the backup is encrypted */
    public void write(ObjectStore store, BackupKey key) throws IOException {
        byte[] contents = contents();
        ByteBuffer rest = info.encrypted() ? key.encrypt(metadata, purpose(key, contents)) : metadata.duplicate();
        ByteBuffer out = FORMAT.begin(Integer.BYTES + contents.length + rest.remaining());
        store.put(
                key(info.serial()),
                ObjectStore.Content.of(
                        FORMAT.seal(out.putInt(contents.length).put(contents).put(rest))));
    }

    private byte[] contents() {
        ByteWriter out = new ByteWriter();
        info.write(out);
        return out.i32(restores)
                .list(partitions, BackupManifest::writePartition)
                .toBytes();
    }

    private static String purpose(BackupKey key, byte[] contents) {
        return "metadata " + HexFormat.of().formatHex(key.mac(ByteBuffer.wrap(contents), "manifest"));
    }

    public static void writePartition(ByteWriter out, PartitionBackup partition) {
        byte[] bytes = new byte[PartitionBackup.BYTES];
        partition.write(ByteBuffer.wrap(bytes));
        out.bytes(bytes);
    }

    public static PartitionBackup readPartition(ByteReader in) {
        return PartitionBackup.read(ByteBuffer.wrap(in.bytes()));
    }

    static String key(long serial) {
        return FOLDER + serial;
    }

    /** The backup that wrote a manifest or an object of a partition; -1 for any other key. */
    static long serialOf(String key) {
        if (key.startsWith(BackupObjects.PREFIX)) {
            return BackupObjects.serialOf(key);
        }
        return key.matches(FOLDER + "[1-9]\\d{0,17}") ? Long.parseLong(key.substring(FOLDER.length())) : -1;
    }
}
