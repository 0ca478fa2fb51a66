/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.testing.store.MemoryStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/** What a reader of the files sees. The lines of these tests contain only their offset. */
final class StoredLines {
    private StoredLines() {}

    static Line line(long offset, long hour) {
        return new Line(offset, hour, (offset + "\n").getBytes(UTF_8));
    }

    static Map<String, List<Long>> byFile(MemoryStore store) throws IOException {
        Map<String, List<Long>> files = new TreeMap<>();
        for (String key : store.keys()) {
            if (key.endsWith(".jsonl.gz")) {
                ByteBuffer object = store.peek(key);
                byte[] bytes = new byte[object.remaining()];
                object.get(bytes);
                try (var in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
                    files.put(
                            key,
                            new String(in.readAllBytes(), UTF_8)
                                    .lines()
                                    .map(Long::valueOf)
                                    .toList());
                }
            }
        }
        return files;
    }

    static List<Long> offsets(MemoryStore store) throws IOException {
        return byFile(store).values().stream().flatMap(List::stream).sorted().toList();
    }
}
