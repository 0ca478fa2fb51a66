/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import java.util.List;
import java.util.Map;

/** Builds a heartbeat of a streams group. */
final class StreamsBeat {
    private final String member;
    private final int epoch;
    private Topology topology;
    private Tasks owned;
    private String instance;
    private String process;
    private Endpoint endpoint;
    private Map<String, String> tags;
    private int endpointsEpoch = -1;
    private boolean shutdown;

    private StreamsBeat(String member, int epoch) {
        this.member = member;
        this.epoch = epoch;
    }

    static StreamsBeat beat(String member, int epoch) {
        return new StreamsBeat(member, epoch);
    }

    /** Joins from a process of its own, with a topology that reads {@code t}. */
    static StreamsBeat join(String member) {
        return beat(member, 0).with(topology(0, "t")).owning(Tasks.NONE).process(member);
    }

    /** One subtopology, with the changelog {@code log}. */
    static Topology topology(int epoch, String... sources) {
        List<InternalTopic> changelogs = List.of(new InternalTopic("log", 0, (short) 0, Map.of()));
        return new Topology(
                epoch, List.of(new Subtopology("0", List.of(sources), List.of(), List.of(), changelogs, List.of())));
    }

    static Tasks active(Integer... partitions) {
        return new Tasks(Map.of("0", List.of(partitions)), Map.of());
    }

    static Tasks standby(Integer... partitions) {
        return new Tasks(Map.of(), Map.of("0", List.of(partitions)));
    }

    StreamsBeat with(Topology sent) {
        topology = sent;
        return this;
    }

    StreamsBeat owning(Tasks tasks) {
        owned = tasks;
        return this;
    }

    StreamsBeat process(String id) {
        process = id;
        return this;
    }

    StreamsBeat instance(String id) {
        instance = id;
        return this;
    }

    StreamsBeat at(String host) {
        endpoint = new Endpoint(host, 80);
        return this;
    }

    StreamsBeat tagged(String value) {
        tags = Map.of("tag", value);
        return this;
    }

    StreamsBeat knowingEndpoints(int known) {
        endpointsEpoch = known;
        return this;
    }

    StreamsBeat shuttingDown() {
        shutdown = true;
        return this;
    }

    StreamsHeartbeat build() {
        return new StreamsHeartbeat(
                TestCoordinator.GROUP,
                member,
                epoch,
                instance,
                null,
                "client",
                "/host",
                epoch == 0 ? Beat.REBALANCE_TIMEOUT_MS : -1,
                topology,
                owned,
                process,
                endpoint,
                tags,
                endpointsEpoch,
                shutdown);
    }
}
