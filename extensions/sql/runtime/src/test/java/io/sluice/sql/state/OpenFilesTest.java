/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

class OpenFilesTest {
    private static final int FILES = 40;

    @Test
    void readsDoNotOpenTheFilesOfALargeStoreAgain(@TempDir Path folder) throws Exception {
        StateFolder state = new StateFolder(folder, 32 << 20);
        state.loadRocksDb();
        try (Statistics statistics = new Statistics();
                FlushOptions flush = new FlushOptions();
                Options options = new Options()) {
            options.setCreateIfMissing(true).setDisableAutoCompactions(true).setStatistics(statistics);
            state.configure(options, new BlockBasedTableConfig());
            try (RocksDB store = RocksDB.open(options, folder.resolve("store").toString())) {
                // Given
                for (byte key = 0; key < FILES; key++) {
                    store.put(new byte[] {key}, new byte[] {key});
                    store.flush(flush);
                }

                // When
                for (byte key = 0; key < FILES; key++) {
                    assertThat(store.get(new byte[] {key})).containsExactly(key);
                }

                // Then
                assertThat(statistics.getTickerCount(TickerType.NO_FILE_OPENS)).isEqualTo(FILES);
            }
        }
    }
}
