/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A random partition and its copy, after each cluster has cleaned up at its own time. Many records are equal, even in their timestamps. */
record CopiedLog(ListLog source, ListLog copy, boolean compacts, boolean expires, long lastCopied) {
    static CopiedLog random(Random random) {
        boolean compacts = random.nextBoolean();
        boolean expires = !compacts || random.nextInt(4) == 0;
        ListLog written = written(random, compacts);

        // The source compacts while the mirror is on its way. It keeps its tombstones until they are copied.
        long halfway = random.nextLong(written.end() + 1);
        ListLog source = compacts ? compacted(written, random, false) : written;
        List<ListLog.Stored> copied = new ArrayList<>();
        long offset = 0;
        for (ListLog.Stored record : written.records()) {
            if (record.offset() < halfway || source.records().contains(record)) {
                offset += gap(random);
                copied.add(record.at(offset++));
            }
        }
        ListLog copy = new ListLog(0, offset + gap(random), copied);
        long lastCopied = copied.isEmpty() ? -1 : copied.get(copied.size() - 1).origin();
        return new CopiedLog(
                cleaned(source, random, compacts, expires),
                cleaned(copy, random, compacts, expires),
                compacts,
                expires,
                lastCopied);
    }

    RecordSearch search(int window) {
        return new RecordSearch(source, copy, window);
    }

    private static ListLog written(Random random, boolean compacts) {
        int keys = 1 + random.nextInt(12);
        int values = 1 + random.nextInt(4);
        int timestamps = 1 + random.nextInt(6);
        List<ListLog.Stored> records = new ArrayList<>();
        long offset = 0;
        for (int i = random.nextInt(60); i > 0; i--) {
            offset += gap(random);
            int value = compacts && random.nextInt(5) == 0 ? -1 : random.nextInt(values);
            records.add(new ListLog.Stored(offset, offset, random.nextInt(keys), value, random.nextInt(timestamps)));
            offset++;
        }
        return new ListLog(0, offset + gap(random), records);
    }

    /** A marker, or an aborted transaction with its marker. */
    private static int gap(Random random) {
        return random.nextInt(3) > 0 ? 0 : 1 + random.nextInt(2) * random.nextInt(8);
    }

    private static ListLog cleaned(ListLog log, Random random, boolean compacts, boolean expires) {
        ListLog cleaned = compacts && random.nextInt(4) > 0 ? compacted(log, random, true) : log;
        return expires && random.nextInt(3) == 0 ? cleaned.from(random.nextLong(log.end() + 1)) : cleaned;
    }

    private static ListLog compacted(ListLog log, Random random, boolean removesTombstones) {
        long seen = random.nextBoolean() ? log.end() : random.nextLong(log.end() + 1);
        long cleaned = random.nextBoolean() ? seen : random.nextLong(seen + 1);
        long expired = random.nextBoolean() ? cleaned : random.nextLong(cleaned + 1);
        return log.compacted(removesTombstones ? expired : 0, cleaned, seen);
    }
}
