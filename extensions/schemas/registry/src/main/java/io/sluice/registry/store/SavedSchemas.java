/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import io.sluice.log.LogCorruptException;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.CheckedFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The object {@code backup/schemas}: the records that make an image. The field types are those of {@link ByteWriter}.
 *
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLBS", version 1
 *   12  i8 isForeign, i32 highestId, list of (string key, string value)
 * </pre>
 *
 * @param isForeign another registry owns the topic
 */
public record SavedSchemas(boolean isForeign, int highestId, List<StoredRecord> records) {
    public static final String KEY = "backup/schemas";

    private static final CheckedFormat FORMAT = new CheckedFormat("backup of schemas", 0x534C4253, (short) 1);
    private static final int BODY_BYTES_MIN = 9;

    public static SavedSchemas of(RegistryImage image, boolean isForeign) {
        List<StoredRecord> records = new ArrayList<>();
        image.inScope(Setting.GLOBAL)
                .forEach(version -> records.add(StoredRecord.schema(version.json(), version.deleted())));
        for (Setting.Kind kind : Setting.Kind.values()) {
            for (String subject : image.subjectsWith(kind)) {
                records.add(StoredRecord.setting(
                        kind,
                        subject,
                        image.setting(kind, subject).orElseThrow().json()));
            }
        }
        return new SavedSchemas(isForeign, image.highestId(), records);
    }

    public ByteBuffer encode() {
        byte[] body = new ByteWriter()
                .i8(isForeign ? 1 : 0)
                .i32(highestId)
                .list(records, (out, record) -> out.string(record.key()).string(record.value()))
                .toBytes();
        return FORMAT.seal(FORMAT.begin(body.length).put(body));
    }

    public static SavedSchemas decode(ByteBuffer content) throws LogCorruptException {
        ByteReader in = new ByteReader(FORMAT.open(content, BODY_BYTES_MIN, "object " + KEY));
        return new SavedSchemas(in.i8() == 1, in.i32(), in.list(one -> new StoredRecord(one.string(), one.string())));
    }
}
