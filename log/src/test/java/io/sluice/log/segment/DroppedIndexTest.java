/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.compaction.MemoryFiles;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The collector may drop the index of a complete segment. The test does it in its place. */
class DroppedIndexTest {
    private static final int BATCHES = 10;

    private final Segment segment = Segment.create(new MemoryFiles(), new OpenSegments(16), Path.of("/data/t/0"), 0);

    private void append(long offset) throws IOException {
        ByteBuffer batch =
                BatchBuilder.create().add(1_000 + offset, null, new byte[5_000]).build();
        batch.putLong(batch.position(), offset);
        int bytes = batch.remaining();
        segment.write(new ByteBuffer[] {batch}, 1, 0);
        segment.added(offset, 0, bytes, 1_000 + offset, 4_096);
        segment.publish();
    }

    private void completeAndDrop(boolean withFile) throws Exception {
        for (int offset = 0; offset < BATCHES; offset++) {
            append(offset);
        }
        segment.seal();
        if (withFile) {
            segment.storeIndex();
        }
        Field field = Segment.class.getDeclaredField("cachedIndex");
        field.setAccessible(true);
        ((Reference<?>) field.get(segment)).clear();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReaderGetsItBack(boolean withFile) throws Exception {
        completeAndDrop(withFile);

        SegmentIndex.Snapshot index = segment.index();

        assertThat(index.count()).isEqualTo(BATCHES - 1);
        assertThat(segment.index()).isSameAs(index);
    }

    @Test
    void theWriterCanContinueAfterATruncation() throws Exception {
        completeAndDrop(true);

        segment.truncateTo(3);
        append(3);

        assertThat(segment.reader().locate(3, segment.sizeBytes())).isEqualTo(segment.sizeBytes() / 4 * 3);
        assertThat(segment.index().count()).isLessThanOrEqualTo(3);
        assertThat(segment.maxTimestampMs()).isEqualTo(1_003);
    }
}
