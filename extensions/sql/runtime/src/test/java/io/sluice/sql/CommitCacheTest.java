/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows that Streams still empties our cache before it commits. The driver commits after each record, so a join makes
 * several rows of one.
 */
class CommitCacheTest {
    private static final String TUMBLING = "TUMBLING (SIZE 10 MILLISECONDS) GROUP BY l.k";
    private static final int LARGE = 1_000_000;

    @TempDir
    Path folder;

    @Test
    void aGroupIsWrittenOnceForEachCommitAndGoesOnFromTheStore() {
        assertThat(rows(LARGE, TUMBLING, 0, 0, 0, 10)).containsExactly("[0, 3]", "[10, 1]", "[0, 6]", "[10, 2]");
    }

    @Test
    void withoutACacheEachChangeIsWritten() {
        assertThat(rows(0, TUMBLING, 0, 0)).containsExactly("[0, 1]", "[0, 2]", "[0, 3]", "[0, 4]");
    }

    @Test
    void aFullCacheWritesItsOldestGroup() {
        String hopping = "HOPPING (SIZE 20 MILLISECONDS, ADVANCE BY 10 MILLISECONDS) GROUP BY l.k";
        int twoGroups = 1_100;

        assertThat(rows(twoGroups, hopping, 15, 15, 25, 25))
                .containsExactly("[0, 2]", "[10, 4]", "[20, 2]", "[0, 4]", "[10, 8]", "[20, 4]");
        assertThat(rows(twoGroups / 2, hopping, 15, 15)).startsWith("[0, 1]", "[10, 1]", "[0, 2]", "[10, 2]");
    }

    @Test
    void onlyARowThatWasWrittenIsDeleted() {
        assertThat(rows(LARGE, TUMBLING + " HAVING COUNT(*) = 2", 0, 0, 0, 10, 10))
                .containsExactly("[10, 2]", "deleted");
    }

    /** The starts and counts of the windows, after two commits with a row at each of these times. */
    private List<String> rows(int cacheBytes, String window, long... times) {
        try (DrivenQuery query = new DrivenQuery(
                "SELECT WINDOWSTART, COUNT(*) FROM l JOIN r WITHIN 1 DAY ON l.k = r.k WINDOW " + window
                        + " EMIT CHANGES",
                cacheBytes,
                folder)) {
            Arrays.stream(times).forEach(time -> query.write("r", "x", "{}", time));
            query.write("l", "x", "{}", 0);
            query.write("l", "x", "{}", 0);
            return query.rows();
        }
    }
}
