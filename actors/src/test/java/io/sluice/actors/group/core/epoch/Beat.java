/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.TopicRights;
import java.util.Set;

/** Builds a heartbeat. */
final class Beat {
    static final int REBALANCE_TIMEOUT_MS = 20_000;

    private final String member;
    private final int epoch;
    private GroupType type = GroupType.CONSUMER;
    private int timeoutMs = -1;
    private String instance;
    private Set<String> topics;
    private String regex;
    private String assignor;
    private PartitionSet owned;
    private TopicRights rights = TopicRights.ALL;

    private Beat(String member, int epoch) {
        this.member = member;
        this.epoch = epoch;
    }

    static Beat beat(String member, int epoch) {
        return new Beat(member, epoch);
    }

    /** Joins with a subscription to topic {@code t}. */
    static Beat join(String member) {
        return beat(member, 0).withTimeout().topics("t").owning(PartitionSet.EMPTY);
    }

    Beat share() {
        type = GroupType.SHARE;
        return this;
    }

    Beat withTimeout() {
        timeoutMs = REBALANCE_TIMEOUT_MS;
        return this;
    }

    Beat instance(String id) {
        instance = id;
        return this;
    }

    Beat topics(String... names) {
        topics = Set.of(names);
        return this;
    }

    Beat regex(String text) {
        regex = text;
        return this;
    }

    Beat assignor(String name) {
        assignor = name;
        return this;
    }

    Beat owning(PartitionSet partitions) {
        owned = partitions;
        return this;
    }

    Beat seeing(String... names) {
        rights = new TopicRights(Set.of(names), Set.of(names)::contains);
        return this;
    }

    EpochHeartbeat build() {
        return new EpochHeartbeat(
                type,
                TestCoordinator.GROUP,
                member,
                epoch,
                instance,
                null,
                "client",
                "/host",
                timeoutMs,
                topics,
                regex,
                assignor,
                owned,
                rights);
    }
}
