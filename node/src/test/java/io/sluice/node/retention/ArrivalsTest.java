/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.log.file.NioLogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArrivalsTest {
    private static final long DAY = 86_400_000;
    private static final ReplicaKey KEY = new ReplicaKey(new UUID(1, 2), 3);
    /** Version 1, with the offset 42 after one day. */
    private static final String STORED =
            "534c415200010000a3b0e8d40000000005265c00000000010000000000000001000000000000000200000003000000000000002a";

    @TempDir
    Path folder;

    private Arrivals open() throws IOException {
        return new Arrivals(new NioLogFiles(), folder);
    }

    @Test
    void aStoredFileOpens() throws IOException {
        Files.write(folder.resolve(Arrivals.FILE), HexFormat.of().parseHex(STORED));

        assertThat(open().before(DAY)).isEqualTo(Map.of(KEY, 42L));
    }

    @Test
    void afterDamageAllRecordsCountAsNew() throws IOException {
        Files.write(folder.resolve(Arrivals.FILE), HexFormat.of().parseHex(STORED.replaceFirst("2a$", "2b")));

        assertThat(open().before(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void thereIsOneNoteADayAndOnlyForTheLastWeek() throws IOException {
        Arrivals arrivals = open();

        for (long hour = 0; hour <= 20 * 24; hour++) {
            long offset = hour;
            arrivals.note(hour * DAY / 24, hour * DAY / 24 - 7 * DAY, () -> Map.of(KEY, offset));
        }

        assertThat(open().before(14 * DAY - 1)).isEqualTo(Map.of(KEY, 13L * 24));
        assertThat(open().before(13 * DAY - 1)).isEmpty();
    }
}
