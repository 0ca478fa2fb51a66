/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Finds the changes that a slot can no longer send, such as those that a lost cluster has read after its backup. PostgreSQL would continue behind them without an error.
 *
 * <p>Design note: only restored clusters check for a gap, because a slot can also be ahead without a loss. Some drivers
 * advance it while the tables are quiet, and the first transaction of a slot can begin before it.
 */
final class SlotCheck {
    private static final String STRATEGY = "offset.mismatch.strategy";

    private SlotCheck() {}

    /** @param offset null if the source has none */
    static void requireNoGap(DebeziumSettings settings, SourceDatabase.Slot slot, Map<String, ?> offset) {
        if (offset == null || toleratesGaps(settings)) {
            return;
        }
        // Transactions overlap, so the last change can lie before the last commit.
        long storedLsn = Stream.of("lsn", "lsn_proc", "lsn_commit")
                .mapToLong(key -> offset.get(key) instanceof Number lsn ? lsn.longValue() : 0)
                .max()
                .orElseThrow();
        if (slot.confirmedLsn() > storedLsn) {
            throw new ConnectException("The replication slot " + slot.name()
                    + " is ahead of the restored offset, so changes may be missing; empty the copies and take a new snapshot with sluice connect offsets --reset, or skip them with "
                    + STRATEGY + "=trust_slot");
        }
    }

    /** For a source whose slot does not exist. Debezium would advise a snapshot that leaves deleted rows in the copies. */
    static void requireNoPosition(DebeziumSettings settings, Map<String, ?> offset) {
        if (!AddedSnapshot.isBeforeStream(offset)
                && !toleratesGaps(settings)
                && !settings.snapshotMode().equals("when_needed")
                && !settings.isTrue("slot.drop.on.stop")) {
            throw new ConnectException("The replication slot " + settings.get("slot.name", "debezium")
                    + " is gone, as after a failover, so changes may be missing; empty the copies, and take a new"
                    + " snapshot with sluice connect offsets --reset");
        }
    }

    private static boolean toleratesGaps(DebeziumSettings settings) {
        return settings.snapshotMode().equals("always")
                || settings.choice(STRATEGY, "").matches("trust_slot|trust_greater_lsn");
    }
}
