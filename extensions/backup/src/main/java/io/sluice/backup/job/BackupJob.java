/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.backup.catalog.BackupInfo;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.List;

/**
 * A job at one moment.
 *
 * @param name of the backup; null until a job that was started without one has chosen it
 * @param partitions how many the job has to upload or verify; 0 until that is known
 * @param bytes uploaded or verified so far
 * @param pauseMs how long writes were paused
 * @param backup what was created, verified or deleted; null until then
 * @param error null unless the job has failed or found damage
 * @param warnings lines for the operator. A verification lists the damage here
 */
public record BackupJob(
        String id,
        Kind kind,
        String name,
        State state,
        int partitionsDone,
        int partitions,
        long bytes,
        long pauseMs,
        BackupInfo backup,
        String error,
        List<String> warnings) {
    /** What a job does. */
    public enum Kind {
        CREATE,
        VERIFY,
        DELETE
    }

    /** How far a job is. */
    public enum State {
        RUNNING,
        SUCCEEDED,
        /** A verification has run to its end, and found damage. */
        DAMAGED,
        FAILED
    }

    void write(ByteWriter out) {
        out.string(id).string(kind.name()).string(name).string(state.name());
        out.i32(partitionsDone).i32(partitions).i64(bytes).i64(pauseMs).i8(backup == null ? 0 : 1);
        if (backup != null) {
            backup.write(out);
        }
        out.string(error).list(warnings, ByteWriter::string);
    }

    static BackupJob read(ByteReader in) {
        return new BackupJob(
                in.string(),
                Kind.valueOf(in.string()),
                in.string(),
                State.valueOf(in.string()),
                in.i32(),
                in.i32(),
                in.i64(),
                in.i64(),
                in.i8() == 0 ? null : BackupInfo.read(in),
                in.string(),
                in.list(ByteReader::string));
    }
}
