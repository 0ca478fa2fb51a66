/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.state;

import java.util.Map;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Options;

/** Gives each store of Kafka Streams the shared memory. Streams creates it by its name. */
public final class StoreOptions implements RocksDBConfigSetter {
    /** The setting of an application whose value is the {@link StateFolder}. */
    public static final String FOLDER = "sluice.state.folder";

    @Override
    public void setConfig(String store, Options options, Map<String, Object> settings) {
        ((StateFolder) settings.get(FOLDER)).configure(options, (BlockBasedTableConfig) options.tableFormatConfig());
    }

    @Override
    public void close(String store, Options options) {
        // the cache outlives the store
    }
}
