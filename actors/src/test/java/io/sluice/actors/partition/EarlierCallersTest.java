/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.Limits;
import io.sluice.log.LogConfig;
import io.sluice.log.LogContext;
import io.sluice.log.file.NioLogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Overloads of internal classes that earlier versions had. They stay, and no new ones are added. */
class EarlierCallersTest {
    @Test
    void aContextTakesABudgetWithoutAnEnroller() {
        PartitionMeters meters = new PartitionMeters();
        MailboxBudget.Shared budget = new MailboxBudget.Shared(100, meters.mailboxRefusals);

        PartitionContext context = new PartitionContext(
                1,
                null,
                null,
                null,
                null,
                null,
                Limits.DEFAULTS,
                meters,
                budget,
                Runnable::run,
                Runnable::run,
                InstantSource.system());

        assertThat(context.mailboxes()).isSameAs(budget);
        assertThat(context.enroller()).isSameAs(Enroller.NONE);
    }

    @Test
    void anEmptyStoreHasNothingToCompact(@TempDir Path folder) throws IOException {
        PartitionStore store = FilePartitionStore.opener(LogContext.of(new NioLogFiles(), InstantSource.system()))
                .open(folder, LogConfig.DEFAULTS);
        try {
            assertThat(store.planCompaction()).isNull();
        } finally {
            store.close();
        }
    }
}
