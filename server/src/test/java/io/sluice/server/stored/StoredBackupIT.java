/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link SampleBackup} has written with each version of whole backups is still restored and opened. */
@Tag("slow")
class StoredBackupIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"version-1-level-10-backup", "version-2-level-15-backup"})
    void anEncryptedBackupIsRestoredASecondTime(String stored) throws Exception {
        StoredVersion.unpack(stored, folder);
        try (SluiceBroker broker = SampleBackup.builder(folder, "empty")
                        .config("sluice.tier.restore", "true")
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
            assertThat(transactions.committedOffset()).isEqualTo(4);
            assertThat(SampleTier.offset(admin, SampleTransactions.PARTITION, OffsetSpec.latest()))
                    .isEqualTo(200_000_000_000_010L);
            assertThat(admin.describeUserScramCredentials().users().get()).containsExactly("ann");
            StoredDataIT.assertConnectorReadsItsOffsets(broker);

            transactions.commit("new", 7);

            assertThat(transactions.readUntil("new")).containsExactly("first", "second", "local", "new");
        }
    }

    @Test
    void aRestoredFolderIsReadAcrossItsJumpAndContinuesItsBackups() throws Exception {
        StoredVersion.unpack("version-1-level-10-backup", folder);
        try (SluiceBroker broker = SampleBackup.builder(folder, "data").start();
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
            assertThat(transactions.readUntil("restored")).containsExactly("first", "second", "local", "restored");
            StoredDataIT.assertConnectorReadsItsOffsets(broker);

            SampleBackup.run(broker, backups -> backups.create("today"));
            SampleBackup.run(broker, backups -> backups.delete("older"));

            SampleBackup.run(broker, backups -> backups.verify("newer"));
            SampleBackup.run(broker, backups -> backups.verify("today"));
        }
    }
}
