/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import akka.actor.Address;
import akka.cluster.Member;
import io.sluice.settings.ClusterSettings.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The addresses at which a node asks to join, and what it last found at each.
 *
 * <p>Pure: time is given. This class is not thread-safe.
 */
final class Seeds {
    /** An older answer no longer tells how a seed is. */
    private static final long ANSWER_MS = 3_000;

    private static final class Seed {
        private String state = "has not answered yet";
        private long answeredAtMs = -ANSWER_MS;
        private boolean probing;
        private boolean mayBeMember = true;
    }

    private final Address self;
    private final Map<Address, Seed> seeds = new TreeMap<>(Member.addressOrdering());

    Seeds(Address self) {
        this.self = self;
    }

    Set<Address> addresses() {
        return seeds.keySet();
    }

    void add(Address address) {
        if (!address.equals(self)) {
            seeds.computeIfAbsent(address, added -> new Seed());
        }
    }

    /** @param state continues a sentence that starts with the seed */
    void answered(Address address, String state, long nowMs) {
        add(address);
        Seed seed = seeds.get(address);
        if (seed != null) {
            seed.state = state;
            seed.answeredAtMs = nowMs;
            seed.mayBeMember = false;
        }
    }

    /** Returns the silent seeds that are not being probed. The caller reports each to {@link #probed}. */
    List<Address> startProbes(long nowMs) {
        List<Address> silent = seeds.keySet().stream()
                .filter(address -> !seeds.get(address).probing && isSilent(seeds.get(address), nowMs))
                .toList();
        silent.forEach(address -> seeds.get(address).probing = true);
        return silent;
    }

    void probed(Address address, SeedProbe probe, long nowMs) {
        Seed seed = seeds.get(address);
        seed.probing = false;
        if (isSilent(seed, nowMs)) {
            seed.state = probe.finding();
            seed.mayBeMember = probe.listens();
        }
    }

    /** Whether each seed has answered or is down. */
    boolean areAccountedFor() {
        return seeds.values().stream().noneMatch(seed -> seed.mayBeMember);
    }

    String describe() {
        return seeds.isEmpty()
                ? "the seeds name no other node"
                : seeds.entrySet().stream()
                        .map(seed -> hostPort(seed.getKey()) + " " + seed.getValue().state)
                        .collect(Collectors.joining("; "));
    }

    static HostPort hostPort(Address address) {
        return new HostPort(address.getHost().orElseThrow(), address.getPort().orElseThrow());
    }

    private static boolean isSilent(Seed seed, long nowMs) {
        return nowMs - seed.answeredAtMs >= ANSWER_MS;
    }
}
