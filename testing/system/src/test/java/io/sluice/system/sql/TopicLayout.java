/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.zip.CRC32;
import org.apache.kafka.common.utils.Utils;

/**
 * How a producer writes one topic.
 *
 * @param used the number of partitions that get records; the others stay empty
 * @param isSkewed whether one partition gets most records, whatever their keys are
 */
record TopicLayout(int partitions, int used, Partitioner partitioner, boolean isSkewed, KeyFormat keyFormat) {
    enum Partitioner {
        MURMUR2,
        CRC32,
        ROUND_ROBIN,
        MIXED
    }

    enum KeyFormat {
        KAFKA,
        JSON,
        AVRO
    }

    /** All Avro keys have this schema. It is the first in the registry, so a seed always gives the same bytes. */
    static final String KEY_SCHEMA = "\"int\"";

    static final int KEY_SCHEMA_ID = 1;

    static TopicLayout random(Random random) {
        int partitions = random.nextInt(1, 8);
        return new TopicLayout(
                partitions,
                random.nextInt(5) == 0 ? 1 + random.nextInt(partitions) : partitions,
                Partitioner.values()[random.nextInt(Partitioner.values().length)],
                random.nextInt(5) == 0,
                KeyFormat.values()[random.nextInt(KeyFormat.values().length)]);
    }

    /** @param id less than 64, which Avro writes as one byte */
    byte[] key(Integer id) {
        if (id == null) {
            return null;
        }
        return switch (keyFormat) {
            case KAFKA -> ByteBuffer.allocate(4).putInt(id).array();
            case JSON -> id.toString().getBytes(StandardCharsets.UTF_8);
            case AVRO ->
                ByteBuffer.allocate(6)
                        .put((byte) 0)
                        .putInt(KEY_SCHEMA_ID)
                        .put((byte) (id * 2))
                        .array();
        };
    }

    int partition(Integer id, int turn, Random random) {
        if (isSkewed && random.nextInt(10) > 0) {
            return used - 1;
        }
        return switch (id == null ? Partitioner.ROUND_ROBIN : partitioner) {
            case MURMUR2 -> murmur2(id);
            case CRC32 -> crc32(id);
            case ROUND_ROBIN -> turn % used;
            case MIXED -> random.nextBoolean() ? murmur2(id) : crc32(id);
        };
    }

    private int murmur2(int id) {
        return Utils.toPositive(Utils.murmur2(key(id))) % used;
    }

    private int crc32(int id) {
        CRC32 checksum = new CRC32();
        checksum.update(key(id));
        return (int) (checksum.getValue() % used);
    }
}
