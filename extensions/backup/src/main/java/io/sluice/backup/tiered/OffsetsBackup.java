/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.tiered;

import io.sluice.cluster.metadata.MetadataCodec;
import io.sluice.log.LogCorruptException;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.CheckedFormat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/**
 * The object {@code backup/offsets/<partition>}: what the groups of one partition of {@code __consumer_offsets} have committed
 * in tiered topics. The field types are those of {@link MetadataCodec}.
 *
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLBO", version 1
 *   12  list of: string group, list of (uuid topicId, i32 partition, i64 offset, string metadata)
 * </pre>
 */
public record OffsetsBackup(List<Group> groups) {
    private static final CheckedFormat FORMAT = new CheckedFormat("backup of offsets", 0x534C424F, (short) 1);

    public record Group(String id, List<Offset> offsets) {}

    public record Offset(UUID topicId, int partition, long offset, String metadata) {}

    public static String key(int partition) {
        return "backup/offsets/" + partition;
    }

    public ByteBuffer encode() {
        byte[] body = new ByteWriter()
                .list(groups, (out, group) -> out.string(group.id()).list(group.offsets(), OffsetsBackup::write))
                .toBytes();
        return FORMAT.seal(FORMAT.begin(body.length).put(body));
    }

    private static void write(ByteWriter out, Offset one) {
        out.uuid(one.topicId()).i32(one.partition()).i64(one.offset()).string(one.metadata());
    }

    public static OffsetsBackup decode(ByteBuffer content, String key) throws LogCorruptException {
        return new OffsetsBackup(new ByteReader(FORMAT.open(content, Integer.BYTES, key))
                .list(group -> new Group(
                        group.string(), group.list(in -> new Offset(in.uuid(), in.i32(), in.i64(), in.string())))));
    }
}
