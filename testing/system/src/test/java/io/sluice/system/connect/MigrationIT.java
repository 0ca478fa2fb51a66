/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import io.sluice.system.broker.SluiceProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@link KafkaMigrationIT}: a second node plays Kafka. */
@Tag("connect")
class MigrationIT {
    @Test
    void everyCommittedRecordMovesOnceAndEachGroupContinuesWhereItStopped(@TempDir Path folder) throws Exception {
        Path data = folder.resolve("new");
        try (SluiceProcess source = ConnectNode.builder(folder.resolve("old"), Migration.settingsOfSource())
                        .launch();
                ConnectNode node = new ConnectNode(data, Migration.target(data).start())) {
            source.awaitReady();
            try (Migration migration = new Migration(folder, source.bootstrap(), node)) {
                migration.run();
            }
        }
    }
}
