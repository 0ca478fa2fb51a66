/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.catalog.Entries;
import io.sluice.sql.catalog.EntryFormat;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The topics and the state of a job are deleted once it counts as terminated. */
class CleanerTest {
    private final Entries entries = new Entries();

    @Test
    void liveRunsAndJobsThatAreNewerThanTheCatalogAreKept() {
        entries.apply("next", EntryFormat.write(3L));

        assertThat(Cleaner.terminated(Set.of("2", "3", "live-2-a"), entries.snapshot()))
                .containsExactly("2");
    }

    @Test
    void everyJobIsKeptWhileAQueryIsUnreadable() {
        entries.apply("next", EntryFormat.write(3L));
        entries.apply("query/LATER", "{\"version\": 2, \"entry\": {}}".getBytes(UTF_8));

        assertThat(Cleaner.terminated(Set.of("2"), entries.snapshot())).isEmpty();
    }
}
