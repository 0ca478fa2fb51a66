/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.server.http.BackupStore.KEY;
import static io.sluice.server.http.BackupStore.backUp;
import static io.sluice.server.http.BackupStore.createTopic;
import static io.sluice.server.http.BackupStore.read;
import static io.sluice.server.http.BackupStore.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.log.OffsetJumps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore that can't bring everything back says so, and serves nothing. */
@Tag("slow")
class RestoreFaultsIT {
    private static final String RESTORE = "sluice.tier.restore=true";

    private BackupStore store;
    private String clicksId;

    @BeforeEach
    void loseACluster(@TempDir Path folder) throws Exception {
        store = new BackupStore(folder);
        try (SluiceBroker lost = store.start("lost", KEY)) {
            createTopic(lost, "orders", Map.of());
            createTopic(lost, "clicks", Map.of());
            write(lost, "orders", "an order");
            backUp(lost, "older");
            write(lost, "clicks", "a click");
            backUp(lost, "newest");
            clicksId = lost.broker()
                    .node()
                    .metadata()
                    .topic("clicks")
                    .orElseThrow()
                    .id()
                    .toString();
        }
    }

    @Test
    void noObjectOfAnEncryptedBackupShowsARecord() throws Exception {
        assertThat(store.objectsWith("a click".getBytes(UTF_8))).isEmpty();
        assertThat(store.objectsWith("an order".getBytes(UTF_8))).isEmpty();
    }

    @Test
    void aWrongKeyOrNameEndsTheStartAndLeavesTheDataFolderUsable() {
        assertThatThrownBy(() -> store.start("new", RESTORE))
                .hasMessageContainingAll("backup newest", "sluice.backup.key");
        assertThatThrownBy(() -> store.start("new", RESTORE, KEY + "s"))
                .hasMessageContainingAll("backup newest", "sluice.backup.key");
        assertThatThrownBy(() -> store.start("new", KEY, "sluice.tier.restore=oldest"))
                .hasMessageContainingAll("oldest", "newest, older");

        try (SluiceBroker restored = store.start("new", RESTORE, KEY)) {
            assertThat(read(restored, "clicks")).containsExactly("a click");
        }
    }

    @Test
    void aBadObjectStopsTheRestoreUntilItIsPutBackOrItsTopicIsLeftOut() throws Exception {
        // Given a damaged object, and then a missing one
        Path part = store.objects().stream()
                .filter(object -> object.toString().matches(".*" + clicksId + ".*\\.part"))
                .findFirst()
                .orElseThrow();
        byte[] intact = Files.readAllBytes(part);
        Files.write(part, Arrays.copyOf(intact, intact.length - 1));
        assertThatThrownBy(() -> store.start("new", RESTORE, KEY))
                .hasMessageContainingAll(
                        "clicks-0 from backup newest", part.getFileName().toString());
        Files.delete(part);
        assertThatThrownBy(() -> store.start("new", KEY)).hasMessageContainingAll("clicks-0", "missing");

        // When it is put back, then the restore continues without the option
        Files.write(part, intact);
        try (SluiceBroker restored = store.start("new", KEY)) {
            assertThat(read(restored, "clicks")).containsExactly("a click");
            assertThat(write(restored, "orders", "kept")).isEqualTo(OffsetJumps.SIZE + 1);
        }

        // And a later start needs neither the backup nor its key
        Files.delete(part);
        try (SluiceBroker restarted = store.start("new", RESTORE)) {
            assertThat(read(restarted, "orders")).containsExactly("an order", "kept");
        }

        // And the rest of the same backup can be restored again, with new offsets
        try (SluiceBroker again = store.start("again", RESTORE, KEY, "sluice.restore.exclude.topics=clicks")) {
            assertThat(again.broker().node().metadata().topic("clicks")).isEmpty();
            assertThat(write(again, "orders", "other")).isEqualTo(2 * OffsetJumps.SIZE + 1);
        }
    }
}
