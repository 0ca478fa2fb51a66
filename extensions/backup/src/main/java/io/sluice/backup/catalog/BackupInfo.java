/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.catalog;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A complete backup, as the catalog lists it.
 *
 * @param serial higher for a later backup
 * @param base the serial of the only backup whose objects it has reused, or 0
 * @param timeMs the instant whose content it has
 * @param bytes of all its records, including those that it shares with other backups
 * @param uploadedBytes what it has added to the store
 * @param damaged whether its last verification has found damage
 */
public record BackupInfo(
        String name,
        long serial,
        long base,
        long timeMs,
        boolean scheduled,
        boolean encrypted,
        int topics,
        int partitions,
        long bytes,
        long uploadedBytes,
        boolean damaged) {
    public static final int NAME_LENGTH_MAX = 100;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    /** These have a meaning of their own in {@code --restore}. */
    private static final Set<String> RESERVED = Set.of("true", "false", "tiered");

    public static boolean isValidName(String name) {
        return name.length() <= NAME_LENGTH_MAX
                && NAME.matcher(name).matches()
                && !RESERVED.contains(name.toLowerCase(Locale.ROOT));
    }

    BackupInfo with(String newName, boolean nowDamaged) {
        return new BackupInfo(
                newName,
                serial,
                base,
                timeMs,
                scheduled,
                encrypted,
                topics,
                partitions,
                bytes,
                uploadedBytes,
                nowDamaged);
    }

    public void write(ByteWriter out) {
        out.string(name).i64(serial).i64(base).i64(timeMs).i8(scheduled ? 1 : 0).i8(encrypted ? 1 : 0);
        out.i32(topics).i32(partitions).i64(bytes).i64(uploadedBytes).i8(damaged ? 1 : 0);
    }

    public static BackupInfo read(ByteReader in) {
        return new BackupInfo(
                in.string(),
                in.i64(),
                in.i64(),
                in.i64(),
                in.i8() != 0,
                in.i8() != 0,
                in.i32(),
                in.i32(),
                in.i64(),
                in.i64(),
                in.i8() != 0);
    }
}
