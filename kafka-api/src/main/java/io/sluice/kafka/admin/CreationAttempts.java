/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micrometer.core.instrument.Counter;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Keeps the heartbeats of streams groups from flooding the controller. A group has one attempt to create its topics at a time, and pauses after a
 * failure. Thread-safe.
 */
final class CreationAttempts {
    /** Other groups start with a later heartbeat. */
    private static final int RUNNING_MAX = 100;

    /** Beyond this the oldest failure is forgotten, so its group tries again earlier. */
    private static final int FAILURES_MAX = 1_000;

    private static final int REASON_LENGTH_MAX = 1_000;

    /** The hash tells when the group asks for other topics, to which the failure does not apply. */
    private record Failure(int topicsHash, String reason, long retryAtMs) {}

    private final InstantSource clock;
    private final Counter postponed;
    private final Set<UUID> running = new HashSet<>();
    private final Map<UUID, Failure> failures = new LinkedHashMap<>();

    CreationAttempts(InstantSource clock, Counter postponed) {
        this.clock = clock;
        this.postponed = postponed;
    }

    /** Whether an attempt may start now. The caller must then report that it has succeeded or failed. */
    synchronized boolean start(String group, List<InternalTopic> topics) {
        if (running.contains(key(group))
                || find(group, topics)
                        .filter(failure -> clock.millis() < failure.retryAtMs())
                        .isPresent()) {
            return false;
        } else if (running.size() == RUNNING_MAX) {
            postponed.increment();
            return false;
        }
        return running.add(key(group));
    }

    synchronized void succeeded(String group) {
        forget(key(group));
    }

    synchronized void failed(String group, List<InternalTopic> topics, String reason, long pauseMs) {
        forget(key(group));
        if (failures.size() == FAILURES_MAX) {
            failures.remove(failures.keySet().iterator().next());
        }
        String cut = reason.length() <= REASON_LENGTH_MAX ? reason : reason.substring(0, REASON_LENGTH_MAX) + "...";
        failures.put(key(group), new Failure(topics.hashCode(), cut, clock.millis() + pauseMs));
    }

    /** Why the last attempt for these topics failed. The reason stays while the next one runs. */
    synchronized Optional<String> failure(String group, List<InternalTopic> topics) {
        return find(group, topics).map(Failure::reason);
    }

    private Optional<Failure> find(String group, List<InternalTopic> topics) {
        return Optional.ofNullable(failures.get(key(group)))
                .filter(failure -> failure.topicsHash() == topics.hashCode());
    }

    private void forget(UUID key) {
        running.remove(key);
        failures.remove(key);
    }

    /** A group id may have 32 kB, and a failure may outlive its group. */
    private static UUID key(String group) {
        return UUID.nameUUIDFromBytes(group.getBytes(UTF_8));
    }
}
