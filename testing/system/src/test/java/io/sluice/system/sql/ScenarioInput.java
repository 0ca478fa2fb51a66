/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import io.sluice.system.sql.Scenario.Arrival;
import io.sluice.system.sql.Scenario.Chain;
import io.sluice.system.sql.Scenario.Trait;
import io.sluice.testing.oracle.Data;
import io.sluice.testing.oracle.Data.Row;
import io.sluice.testing.oracle.Query.Kind;
import io.sluice.testing.oracle.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/** The records of a scenario, in the order in which they are written. There is about one for each unit of time. */
final class ScenarioInput {
    static final int BURSTS = 4;

    /** @param drop the reason for which the record must not reach the result, or null */
    record Entry(Row row, int partition, String drop) {}

    private final Scenario scenario;
    private final Timing timing;
    private final Random random;
    private final int keys;
    private final long start;
    private final List<Entry> entries = new ArrayList<>();

    ScenarioInput(Scenario scenario, Random random, Instant now) {
        this.scenario = scenario;
        timing = scenario.timing();
        this.random = random;
        keys = scenario.rows() > 1_000 && random.nextBoolean() ? 40 : 6;
        long length = scenario.rows() * timing.unit() + timing.joinGrace() + 4 * timing.reach();
        long wanted = now.toEpochMilli() - (scenario.arrival() == Arrival.LIVE ? 0 : length);
        // The same rows share a window whenever the seed runs.
        start = wanted - wanted % scenario.query().advance();

        regularRows().forEach(this::append);
        if (scenario.has(Trait.LATE_ROWS)) {
            insertLateRows();
        }
        if (scenario.has(Trait.FUTURE_ROW)) {
            insertFutureRow();
        }
        scenario.topics().keySet().stream()
                .filter(source -> !Data.isTable(source))
                .forEach(source -> append(Row.last(source, entries.size(), start + length)));
    }

    /** All times differ. Half are whole units, so that they meet the bounds of windows. */
    private List<Row> regularRows() {
        record Delayed(Row row, long arrival) {}
        long disorder = scenario.has(Trait.DISORDER) ? timing.grace().orElseThrow() : 0;
        List<Delayed> rows = new ArrayList<>();
        for (int seq = 0; seq < scenario.rows(); seq++) {
            long time = start + seq * timing.unit() + (random.nextBoolean() ? 0 : random.nextLong(timing.unit()));
            rows.add(new Delayed(regularRow(seq, time), time + random.nextLong(disorder + 1)));
        }
        return rows.stream()
                .sorted(Comparator.comparingLong(Delayed::arrival))
                .map(Delayed::row)
                .toList();
    }

    private Row regularRow(int seq, long time) {
        List<String> sources = scenario.query().kind().sources();
        String source = sources.get(random.nextInt(sources.size()));
        boolean isKeyless = scenario.has(Trait.KEYLESS_ROWS) && random.nextInt(15) == 0;
        boolean deletes = Data.isTable(source) && scenario.chain() != Chain.AGGREGATED_TABLE && random.nextInt(6) == 0;
        Row row = fullRow(source, seq, time);
        return new Row(
                source,
                isKeyless ? null : row.id(),
                deletes ? null : row.seq(),
                Data.orNull(random, row.g()),
                Data.orNull(random, row.a()),
                Data.orNull(random, row.b()),
                time);
    }

    /** Without nulls, only its time can be a reason to drop it. */
    private Row fullRow(String source, int seq, long time) {
        return new Row(
                source,
                random.nextInt(keys),
                seq,
                "xyz".substring(random.nextInt(3)),
                random.nextInt(keys),
                random.nextInt(-10, 11),
                time);
    }

    private void append(Row row) {
        entries.add(new Entry(row, partition(row), row.id() == null && Data.isTable(row.topic()) ? "no_key" : null));
    }

    private int partition(Row row) {
        return scenario.topics().get(row.topic()).partition(row.id(), entries.size(), random);
    }

    /** Each follows a much newer row in that row's partition. */
    private void insertLateRows() {
        for (int left = random.nextInt(1, 10); left > 0; left--) {
            int index = random.nextInt(entries.size());
            Entry newer = entries.get(index);
            // A session that is still open may reach back to the first row.
            long open = scenario.query().kind() == Kind.SESSIONS
                    ? start
                    : newer.row().ts();
            long time = open - timing.grace().orElseThrow() - timing.reach();
            entries.add(
                    index + 1,
                    new Entry(fullRow(newer.row().topic(), entries.size(), time), newer.partition(), "late"));
        }
    }

    private void insertFutureRow() {
        Row row = fullRow("s", entries.size(), start + Duration.ofDays(36_500).toMillis());
        String drop = Scenario.dependsOnTime(scenario.query().kind()) ? "future" : null;
        entries.add(random.nextInt(entries.size()), new Entry(row, partition(row), drop));
    }

    /** Burst 0 is the history, which is written before any query starts. */
    List<Entry> burst(int number) {
        return entries.subList(number == 0 ? 0 : endOfBurst(number - 1), endOfBurst(number));
    }

    private int endOfBurst(int number) {
        int history = switch (scenario.arrival()) {
            case HISTORY -> entries.size();
            case BOTH -> entries.size() * 2 / 3;
            case LIVE -> 0;
        };
        return history + (entries.size() - history) * number / (BURSTS - 1);
    }

    Data kept() {
        return dropped(null);
    }

    Data dropped(String reason) {
        return new Data(entries.stream()
                .filter(entry -> Objects.equals(entry.drop(), reason))
                .map(Entry::row)
                .toList());
    }
}
