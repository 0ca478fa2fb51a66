/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.backup.job.BackupJob;
import io.sluice.backup.job.BackupService;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.testing.Patience;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.awaitility.Awaitility;

/** Makes a store with two encrypted backups, and a data folder that was restored from it. Run by hand. */
public final class SampleBackup {
    private SampleBackup() {}

    /** Argument: an empty folder, which gets the folders {@code lost}, {@code store} and {@code data}. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        StoredVersion.unpack("version-1-level-7", folder.resolve("lost"));
        try (SluiceBroker broker = builder(folder, "lost")
                .config("log.retention.check.interval.ms", "200")
                .config("sluice.tier.upload.ms", "1000")
                .start()) {

            SampleTier.main(new String[] {broker.bootstrap()});
            run(broker, backups -> backups.create("older"));
            try (SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
                transactions.leaveOpen("open", 5);
                run(broker, backups -> backups.create("newer"));
            }
        }
        try (SluiceBroker broker = builder(folder, "data")
                        .config("sluice.tier.restore", "true")
                        .start();
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
            transactions.commit("restored", 6);
            transactions.readUntil("restored");
        }
    }

    static SluiceBroker.Builder builder(Path folder, String data) {
        return SluiceBroker.builder()
                .dataDirectory(folder.resolve(data))
                .config("offsets.topic.num.partitions", "1")
                .config("transaction.state.log.num.partitions", "1")
                .config("offsets.retention.minutes", Integer.toString(Integer.MAX_VALUE))
                .config("sluice.tier.store", folder.resolve("store").toString())
                .config("sluice.backup.pause.max.ms", "60000")
                .config("sluice.backup.key", "the key of the stored backup");
    }

    /** Waits until the job has succeeded. */
    static void run(SluiceBroker broker, Function<BackupService, CompletableFuture<BackupJob>> start) {
        BackupService backups = broker.broker().node().service(BackupService.class);
        String id = start.apply(backups).join().id();
        BackupJob ended = Awaitility.await("the job")
                .atMost(Patience.WITHIN)
                .until(() -> backups.job(id).join(), job -> job.state() != BackupJob.State.RUNNING);
        assertThat(ended.state()).as("%s", ended).isEqualTo(BackupJob.State.SUCCEEDED);
    }
}
