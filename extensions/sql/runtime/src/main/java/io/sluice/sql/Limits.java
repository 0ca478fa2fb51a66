/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** What statements, rows and queries may cost, and how often each limit was reached. Thread-safe. */
public final class Limits {
    public static final Limits DEFAULT = new Limits(Map.of());

    /** A thread that parses or plans needs this stack, because both recurse as deep as {@code nesting.max} allows. */
    public static final long STACK_BYTES = 16 << 20;

    /** One limit, with the name of its setting. */
    public enum Limit {
        STATEMENT_BYTES("sluice.sql.statement.bytes.max", 256 * 1024),
        NESTING("sluice.sql.nesting.max", 200),
        JOINS("sluice.sql.joins.max", 16),
        COLUMNS("sluice.sql.columns.max", 2_000),
        DECIMAL_DIGITS("sluice.sql.decimal.digits.max", 1_000),
        WINDOWS_PER_ROW("sluice.sql.windows.per.row.max", 1_000),
        FUTURE_MS("sluice.sql.future.ms.max", 15 * 3_600_000),
        ROW_STEPS("sluice.sql.row.steps.max", 1_000_000),
        ROW_BYTES("sluice.sql.row.bytes.max", 1024 * 1024),
        REQUEST_BYTES("sluice.sql.request.bytes.max", 4 << 20),
        STATEMENTS("sluice.sql.statements.max", 10_000),
        CATALOG_BYTES("sluice.sql.catalog.bytes.max", 32 << 20),
        QUERIES("sluice.sql.queries.max", 200),
        QUERIES_PER_USER("sluice.sql.queries.per.user.max", 50),
        LIVE("sluice.sql.live.max", 100),
        LIVE_PER_USER("sluice.sql.live.per.user.max", 20),
        LIVE_PER_SUBJECT("sluice.sql.live.per.subject.max", 4),
        LIVE_BYTES("sluice.sql.live.bytes.max", 1L << 30),
        LOOKUPS("sluice.sql.lookups.max", 16),
        LOOKUP_TIMEOUT_MS("sluice.sql.lookup.timeout.ms", 30_000),
        RESULT_BYTES("sluice.sql.result.bytes.max", 16 << 20),
        STATE_BYTES("sluice.sql.state.bytes.max", 10L << 30),
        FETCH_BYTES("sluice.sql.fetch.bytes.max", 128 << 20),
        CACHE_BYTES("sluice.sql.cache.bytes", 160 << 20);

        private final String setting;
        private final long standard;

        Limit(String setting, long standard) {
            this.setting = setting;
            this.standard = standard;
        }

        public String setting() {
            return setting;
        }
    }

    private final Map<Limit, Long> values = new EnumMap<>(Limit.class);
    private final Map<Limit, LongAdder> reached = new EnumMap<>(Limit.class);

    /** @param settings of the node, which has checked them */
    public Limits(Map<String, String> settings) {
        for (Limit limit : Limit.values()) {
            String value = settings.get(limit.setting);
            values.put(limit, value == null ? limit.standard : Long.parseLong(value));
            reached.put(limit, new LongAdder());
        }
    }

    public int get(Limit limit) {
        return Math.toIntExact(getLong(limit));
    }

    public long getLong(Limit limit) {
        return values.get(limit);
    }

    /** The end of a message about a value above a limit. Each call counts as one time that it was reached. */
    public String describe(Limit limit) {
        reached.get(limit).increment();
        return "the limit is " + getLong(limit) + " (" + limit.setting + ")";
    }

    public long timesReached(Limit limit) {
        return reached.get(limit).sum();
    }

    /** @param what a phrase such as "The number of joins" */
    public void require(Limit limit, long amount, String what) {
        if (amount > getLong(limit)) {
            throw new SqlException(what + " is " + amount + ", and " + describe(limit));
        }
    }
}
