/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.sluice.log.Damage;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Damages the files of one replica. */
record ReplicaFiles(Path folder) {
    List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }

    void deleteSegment(int index) throws IOException {
        Path segment = segments().get(index);
        Files.delete(segment);
        Files.deleteIfExists(Path.of(segment.toString().replace(".log", ".index")));
    }

    /** Changes a byte among the records of the batch that has this offset, and returns the batch's range. */
    Damage changeRecord(long offset) throws IOException {
        return change(offset, BatchHeader.SIZE + 10);
    }

    /** Raises the base offset of a batch, which its CRC does not cover. */
    void raiseOffset(long offset) throws IOException {
        change(offset, 5);
    }

    private Damage change(long offset, int position) throws IOException {
        for (Path segment : segments()) {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
            for (Batch batch : Batch.in(bytes)) {
                if (batch.lastOffset() >= offset) {
                    int at = batch.at() + position;
                    try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                        file.write(ByteBuffer.wrap(new byte[] {(byte) (bytes.get(at) ^ 1)}), at);
                    }
                    return new Damage(batch.baseOffset(), batch.lastOffset() + 1, "changed by a test");
                }
            }
        }
        throw new AssertionError(folder + " has no offset " + offset);
    }
}
