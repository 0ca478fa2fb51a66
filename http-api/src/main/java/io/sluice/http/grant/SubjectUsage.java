/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Subject.Limit;
import io.sluice.http.route.Words;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.quota.QuotaType;
import io.sluice.security.quota.TokenBucket;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;

/**
 * Counts what each subject uses of this node. A subject is forgotten when it has nothing open and its rates have
 * recovered, so a new connection does not end a pause. Thread-safe.
 */
final class SubjectUsage {
    static final String MEMORY_SETTING = "sluice.grants.subject.memory.max.bytes";

    /** A quiet subject may use this much of its rates at once. */
    static final long BURST_MS = 10_000;

    /** Used only inside the map's atomic operations. */
    private static final class Account {
        final Map<Limit, Integer> open = new EnumMap<>(Limit.class);
        final Map<QuotaType, TokenBucket> rates = new EnumMap<>(QuotaType.class);
        long memory;

        boolean isIdle(long nowMs) {
            return open.isEmpty() && memory == 0 && rates.values().stream().allMatch(rate -> rate.isIdle(nowMs));
        }
    }

    private final Map<SubjectId, Account> accounts = new ConcurrentHashMap<>();
    private final Map<Limit, Integer> max = new EnumMap<>(Limit.class);
    private final Map<Limit, Counter> refused = new EnumMap<>(Limit.class);
    private final Counter memoryRefused;
    private final Counter throttled;
    private final InstantSource clock;
    private volatile long sweptMs;

    SubjectUsage(ToIntFunction<Limit> limits, MeterRegistry meters, InstantSource clock) {
        this.clock = clock;
        for (Limit limit : Limit.values()) {
            max.put(limit, limits.applyAsInt(limit));
            refused.put(limit, meters.counter("sluice.grants.subject.refused", "limit", Words.of(limit)));
        }
        memoryRefused = meters.counter("sluice.grants.subject.refused", "limit", "memory");
        throttled = meters.counter("sluice.grants.subject.throttled");
        Gauge.builder("sluice.grants.subjects", this::size).register(meters);
    }

    int size() {
        sweep(clock.millis());
        return accounts.size();
    }

    /** Returns the pause in milliseconds after which the subject is within the rate again. */
    int charge(SubjectId subject, QuotaType type, long amount, double rate) {
        long nowMs = clock.millis();
        int pauseMs = update(
                subject,
                nowMs,
                account -> account.rates
                        .computeIfAbsent(type, first -> new TokenBucket(BURST_MS))
                        .add((double) amount, rate, nowMs));
        if (pauseMs > 0) {
            throttled.increment();
        }
        return pauseMs;
    }

    Runnable acquire(SubjectId subject, Limit limit) {
        update(subject, clock.millis(), account -> {
            if (account.open.getOrDefault(limit, 0) >= max.get(limit)) {
                refused.get(limit).increment();
                throw Problem.of(
                                ProblemKind.TOO_MANY,
                                "This subject already has " + max.get(limit) + " " + Words.of(limit)
                                        + ", the most allowed (" + limit.setting() + ").")
                        .asException();
            }
            return account.open.merge(limit, 1, Integer::sum);
        });
        AtomicBoolean released = new AtomicBoolean();
        return () -> {
            if (!released.getAndSet(true)) {
                update(subject, clock.millis(), account -> {
                    account.open.compute(limit, (same, count) -> count == 1 ? null : count - 1);
                    return 0;
                });
            }
        };
    }

    void addMemory(SubjectId subject, long bytes, long bytesMax) {
        update(subject, clock.millis(), account -> {
            if (account.memory + bytes > bytesMax) {
                memoryRefused.increment();
                throw Problem.of(
                                ProblemKind.OVER_QUOTA,
                                "The requests of this subject need more than " + bytesMax + " bytes of memory ("
                                        + MEMORY_SETTING + "): send fewer at once, or smaller ones.")
                        .asException();
            }
            account.memory += bytes;
            return 0;
        });
    }

    private int update(SubjectId subject, long nowMs, ToIntFunction<Account> change) {
        sweep(nowMs);
        int[] result = new int[1];
        accounts.compute(subject, (same, known) -> {
            Account account = known == null ? new Account() : known;
            result[0] = change.applyAsInt(account);
            return account.isIdle(nowMs) ? null : account;
        });
        return result[0];
    }

    /** Removes the subjects that left before their rates had recovered. Callers do it, so an idle node needs no timer. */
    private void sweep(long nowMs) {
        if (Math.abs(nowMs - sweptMs) >= BURST_MS) {
            sweptMs = nowMs;
            for (SubjectId subject : accounts.keySet()) {
                accounts.computeIfPresent(subject, (same, account) -> account.isIdle(nowMs) ? null : account);
            }
        }
    }
}
