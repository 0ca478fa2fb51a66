/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.transaction.AbortedTransactions;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The collector may drop the aborted transactions that are stored. The test does it in its place. */
class AbortedFileTest {
    private static final AbortedTransactions ABORTED =
            AbortedTransactions.NONE.plus(new AbortedTransactions.Entry(new AbortedTransaction(7, 0, 1), 2));

    private final AbortedFile file = new AbortedFile(new MemoryFiles(), Path.of("/data", SegmentFiles.aborted(0)));

    @Test
    void droppedTransactionsAreReadAgain() throws Exception {
        storeAndDrop();

        assertThat(file.get().encode(2)).isEqualTo(ABORTED.encode(2));
    }

    @Test
    void aFileThatMayBelongToAnotherSegmentIsNotRead() throws Exception {
        storeAndDrop();

        file.retire();

        assertThatThrownBy(file::get).isInstanceOf(OffsetOutOfRangeException.class);
    }

    private void storeAndDrop() throws Exception {
        file.set(ABORTED);
        file.store(2);
        Field field = AbortedFile.class.getDeclaredField("cached");
        field.setAccessible(true);
        ((Reference<?>) field.get(file)).clear();
    }
}
