/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.state;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.common.utils.Utils;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Cache;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.WriteBufferManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The local state of all queries. It can be built again from topics. All databases share one cache, which also pays
 * for their write buffers and indexes, so their memory grows neither with their number nor with their size. Thread-safe.
 *
 * <pre>
 *   queries/APPLICATION/   the stores of a persistent query
 *   temporary/             those of live queries, and the copies of tables; emptied at each start
 * </pre>
 */
public final class StateFolder {
    private static final Logger LOG = LoggerFactory.getLogger(StateFolder.class);
    private static final long WRITE_BUFFER_BYTES = 8 << 20;

    /** A store that has been written to holds at least so much. RocksDB's own is an eighth of the write buffer. */
    private static final long ARENA_BLOCK_BYTES = 128 << 10;

    /** A store of the largest default size fits, because opening a file reads all its indexes and filters. */
    private static final int OPEN_FILES = 1_024;

    private final Path root;
    private final long cacheBytes;
    private Cache cache;
    private WriteBufferManager buffers;

    public StateFolder(Path root, long cacheBytes) throws IOException {
        this.root = root;
        this.cacheBytes = cacheBytes;
        delete(temporary());
        Files.createDirectories(temporary());
        Files.createDirectories(queries());
    }

    public Path queries() {
        return root.resolve("queries");
    }

    public Path temporary() {
        return root.resolve("temporary");
    }

    public synchronized void loadRocksDb() {
        if (cache == null) {
            RocksDbLibrary.load(temporary());
            cache = new LRUCache(cacheBytes);
            buffers = new WriteBufferManager(cacheBytes * 3 / 4, cache);
        }
    }

    public synchronized void configure(Options options, BlockBasedTableConfig table) {
        table.setBlockCache(cache).setCacheIndexAndFilterBlocks(true);
        // The whole index or filter of a large file would not fit into a shard of the cache, and be read for each key.
        table.setIndexType(IndexType.kTwoLevelIndexSearch).setPartitionFilters(true);
        options.setTableFormatConfig(table);
        // Each new key of an aggregate is a miss, which would search the write buffer and read the largest file.
        options.setOptimizeFiltersForHits(false);
        options.setMemtableWholeKeyFiltering(true);
        options.setMemtablePrefixBloomSizeRatio(0.01);
        options.setArenaBlockSize(ARENA_BLOCK_BYTES);
        options.setWriteBufferManager(buffers);
        options.setWriteBufferSize(WRITE_BUFFER_BYTES);
        options.setMaxOpenFiles(OPEN_FILES);
        // Each shard gets a part of that limit, and the files of a full one would close each other.
        options.setTableCacheNumshardbits(0);
        options.setInfoLogLevel(InfoLogLevel.ERROR_LEVEL);
        options.setAllowFAllocate(false);
    }

    /** Files that vanish meanwhile count as empty. */
    public static long bytes(Path folder) {
        return bytes(folder.toFile());
    }

    private static long bytes(File file) {
        File[] inside = file.listFiles();
        return inside == null
                ? file.length()
                : Arrays.stream(inside).mapToLong(StateFolder::bytes).sum();
    }

    public static void delete(Path folder) {
        try {
            Utils.delete(folder.toFile());
        } catch (IOException e) {
            LOG.warn("The folder {} can't be deleted: {}", folder, e.toString());
        }
    }
}
