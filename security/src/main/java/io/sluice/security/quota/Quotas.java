/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.security.quota.QuotaRules.Rule;
import java.net.InetAddress;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what clients use of this node, over all listeners and protocols. A pause is in milliseconds, and 0 if the client is within its quota. A user is the name of a principal, without its type; a client id may be null.
 *
 * <p>Any thread. While no quota of a type is set, a call reads the rules and returns.
 */
public final class Quotas {
    private static final Logger LOG = LoggerFactory.getLogger(Quotas.class);
    private static final double NANOS_PER_PERCENT = 1e7;
    /** Clients choose their ids, so the size of a counter must not depend on them. */
    private static final int NAME_MAX = 128;

    /** The client is null for the counter that all clients of a rule share when there are too many counters. */
    private record Key(QuotaType type, QuotaEntity rule, String client) implements Comparable<Key> {
        /** Keeps the map fast if client ids have the same hash. */
        @Override
        public int compareTo(Key other) {
            return String.valueOf(client).compareTo(String.valueOf(other.client));
        }
    }

    private final Supplier<QuotaRules> rules;
    private final QuotaSettings settings;
    private final LongSupplier clockMs;
    private final Map<Key, Usage> counters = new ConcurrentHashMap<>();
    private final Map<QuotaType, Counter> throttled = new EnumMap<>(QuotaType.class);
    private long sweptMs;
    private boolean warned;

    /** The clock must never go back. */
    public Quotas(Supplier<QuotaRules> rules, QuotaSettings settings, LongSupplier clockMs, MeterRegistry meters) {
        this.rules = rules;
        this.settings = settings;
        this.clockMs = clockMs;
        this.sweptMs = clockMs.getAsLong();
        for (QuotaType type : QuotaType.values()) {
            throttled.put(type, meters.counter("sluice.quota.throttled", "quota", type.key()));
        }
        Gauge.builder("sluice.quota.counters", counters, Map::size).register(meters);
    }

    /** Whether any client has a quota of this type. If not, callers need not measure. */
    public boolean limits(QuotaType type) {
        return rules.get().byType().containsKey(type);
    }

    /**
     * Counts what a client has used, and returns its pause.
     *
     * @param amount bytes, partitions, or nanoseconds for {@link QuotaType#REQUEST}
     */
    public int record(QuotaType type, String user, String clientId, long amount) {
        if (!limits(type)) {
            return 0;
        }
        return type == QuotaType.REQUEST
                ? (int) Math.min(settings.sampleMs(), add(type, client(user, clientId), amount / NANOS_PER_PERCENT))
                : add(type, client(user, clientId), (double) amount);
    }

    /** The pause that a client still owes. */
    public int pause(QuotaType type, String user, String clientId) {
        return record(type, user, clientId, 0);
    }

    /** The amount that a client may use in a second, in the unit of {@link #record}. Infinite if it has no quota. */
    public double rate(QuotaType type, String user, String clientId) {
        Rule rule = limits(type) ? rules.get().find(type, client(user, clientId)) : null;
        return rule == null
                ? Double.POSITIVE_INFINITY
                : rule.rate() * (type == QuotaType.REQUEST ? NANOS_PER_PERCENT : 1);
    }

    /** The size of the largest response that a quiet consumer can get without a pause. */
    public int maxFetchBytes(String user, String clientId) {
        Rule rule = limits(QuotaType.FETCH) ? rules.get().find(QuotaType.FETCH, client(user, clientId)) : null;
        return rule == null
                ? Integer.MAX_VALUE
                : (int) (rule.rate() * Math.max(1, settings.samples() - 1) * settings.sampleMs() / 1000);
    }

    /** Counts a new connection and returns 0, or returns for how long to hold it before it is closed. A refused connection does not count. */
    public int admitConnection(InetAddress address) {
        if (!limits(QuotaType.CONNECTION)) {
            return 0;
        }
        QuotaEntity client = QuotaEntity.address(address);
        int pause = add(QuotaType.CONNECTION, client, 1);
        if (pause > 0) {
            add(QuotaType.CONNECTION, client, -1);
        }
        return (int) Math.min(settings.sampleMs(), pause);
    }

    private static QuotaEntity client(String user, String clientId) {
        return new QuotaEntity(user, clientId == null ? "" : clientId, null);
    }

    private int add(QuotaType type, QuotaEntity client, double amount) {
        Rule rule = rules.get().find(type, client);
        if (rule == null) {
            return 0;
        }
        QuotaEntity set = rule.entity();
        var key = new Key(
                type,
                set,
                name(set.user(), client.user())
                        + '\0'
                        + name(set.clientId(), client.clientId())
                        + name(set.ip(), client.ip()));
        long nowMs = clockMs.getAsLong();
        Usage usage = counters.get(key);
        int pause = (usage == null ? create(key, nowMs) : usage).add(amount, rule.rate(), nowMs);
        if (pause > 0) {
            throttled.get(type).increment();
        }
        return pause;
    }

    /** Only a default stands for several names, each with its own counter. */
    private static String name(String inRule, String actual) {
        if (!QuotaEntity.DEFAULT.equals(inRule)) {
            return "";
        }
        return actual.length() <= NAME_MAX ? actual : actual.substring(0, NAME_MAX) + actual.hashCode();
    }

    private synchronized Usage create(Key key, long nowMs) {
        if (nowMs - sweptMs >= settings.samples() * settings.sampleMs()) {
            sweptMs = nowMs;
            counters.values().removeIf(usage -> usage.isIdle(nowMs));
        }
        boolean full = counters.size() >= settings.countersMax();
        if (full && !warned) {
            warned = true;
            LOG.warn(
                    "More than {} clients have a quota, so further clients of a default quota share it. Use fewer client ids, or raise {}.",
                    settings.countersMax(),
                    QuotaSettings.COUNTERS_MAX);
        }
        return counters.computeIfAbsent(
                full ? new Key(key.type(), key.rule(), null) : key,
                missing -> missing.type() == QuotaType.MUTATION
                        ? new TokenBucket(settings.mutationBurstMs())
                        : new RateWindow(settings.samples(), settings.sampleMs()));
    }
}
