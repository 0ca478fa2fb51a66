/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Change;
import io.sluice.connectors.Differences;
import io.sluice.connectors.Flattening;
import io.sluice.connectors.ForeignSettings;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SinkRules;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.WrongSetting;
import io.sluice.connectors.jdbc.Write.Action;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/** How the sink writes. The defaults keep a copy; under the class name of Confluent's sink they are that sink's. */
final class Options {
    static final String TABLE = "table";
    static final String MISMATCH = "table.mismatch";
    static final String TRUNCATE = "truncate.enabled";

    final TableNames names;
    final Projection projection;
    final Flattening flattening;

    /** INSERT, UPSERT or UPDATE. */
    final Action mode;

    final SinkRules rules;
    final Differences differences;
    final boolean creates;
    final boolean truncates;
    final boolean altersOwnTables;
    final boolean addsToAnyTable;
    final boolean waitsForColumns;
    final int batchSize;
    final long retryTimeoutMs;
    final Set<String> ignored;

    private final boolean waitsForTypes;

    /** Throws {@link WrongSetting}. */
    Options(Settings settings) {
        var given = new ForeignSettings(settings);
        boolean confluent = given.isConfluent();
        given.refuseUnsupported(OtherSinks.LIMITS);
        rules = settings.rules();
        differences = Differences.of(settings);
        names = new TableNames(settings, given);
        projection = new Projection(given);
        flattening = Flattening.of(settings.originals());
        mode = Action.valueOf(given.choice("insert|upsert|update", confluent ? "insert" : "upsert", "insert.mode")
                .toUpperCase(Locale.ROOT));
        if (mode != Action.INSERT && !given.text("insert.mode").isEmpty() && !projection.hasKey()) {
            throw new WrongSetting(
                    "pk.mode", "This insert.mode needs a key; set pk.mode to record_key or record_value");
        }
        String evolution = given.choice("none|basic", "", "schema.evolution");
        boolean evolves = evolution.isEmpty() ? !confluent : evolution.equals("basic");
        creates = given.flag("auto.create", evolves);
        altersOwnTables = given.flag("auto.evolve", evolves);
        addsToAnyTable = given.flag("auto.evolve", evolution.equals("basic"));
        truncates = rules.truncatesByDefault()
                ? given.flag(TRUNCATE, !confluent && projection.deletes())
                : Boolean.parseBoolean(
                        String.valueOf(settings.originals().get(TRUNCATE)).strip());
        waitsForColumns = !settings.text(MISMATCH).equals("refuse");
        waitsForTypes = rules.waitsForTypesByDefault()
                ? waitsForColumns
                : settings.text(MISMATCH).equals("wait");
        batchSize = Math.max(1, given.number(Integer.MAX_VALUE, "batch.size"));
        retryTimeoutMs = retryTimeoutMs(settings, given);
        ignored = given.ignored();
    }

    /** A value from a table shows that the source's column is wider. Any other value may just be wrong. */
    boolean waitsForValuesOf(Change change) {
        return waitsForTypes && (SourceTable.isRelational(change) || isUnwrappedRow(change.record()));
    }

    /** The event of an outbox is from a table too, but its key has no fields. */
    private static boolean isUnwrappedRow(SinkRecord record) {
        return Flattening.isFromTable(record) && (record.key() instanceof Map || record.key() instanceof Struct);
    }

    /** The other sinks count attempts, and this one measures their time. */
    private static long retryTimeoutMs(Settings settings, ForeignSettings given) {
        long writes = time(
                given.number(-1, "max.retries", "flush.max.retries"),
                10,
                given.number(-1, "retry.backoff.ms", "flush.retry.delay.ms"),
                3_000);
        long logins =
                time(given.number(-1, "connection.attempts"), 3, given.number(-1, "connection.backoff.ms"), 10_000);
        return Math.max(writes, logins) < 0 || settings.originals().containsKey(Settings.RETRY_TIMEOUT)
                ? settings.getLong(Settings.RETRY_TIMEOUT)
                : Math.max(writes, logins);
    }

    /** Negative if neither is set. */
    private static long time(long attempts, long defaultAttempts, long delayMs, long defaultDelayMs) {
        return attempts < 0 && delayMs < 0
                ? -1
                : (attempts < 0 ? defaultAttempts : attempts) * (delayMs < 0 ? defaultDelayMs : delayMs);
    }
}
