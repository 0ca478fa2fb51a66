/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import static io.sluice.actors.group.streams.Topologies.plan;
import static io.sluice.actors.group.streams.Topologies.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Tasks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EndpointsTest {
    private static final Endpoint A = new Endpoint("a", 80);
    private static final Endpoint B = new Endpoint("b", 80);

    private final TopologyPlan plan = plan(topology("small <r:4 +log"), Map.of("small", 2, "r", 4, "log", 4));

    private static Tasks active(Integer... partitions) {
        return new Tasks(Map.of("0", List.of(partitions)), Map.of());
    }

    @Test
    void anEndpointListsOnlyInputPartitionsThatExist() {
        Tasks tasks = new Tasks(Map.of("0", List.of(3, 1, 4), "gone", List.of(0)), Map.of("0", List.of(2)));

        Endpoints endpoints = Endpoints.of(plan, Map.of(A, tasks, B, Tasks.NONE));

        assertThat(endpoints.partitions())
                .containsExactly(
                        new Endpoint.Partitions(
                                A, Map.of("small", List.of(1), "r", List.of(1, 3)), Map.of("r", List.of(2))),
                        new Endpoint.Partitions(B, Map.of(), Map.of()));
    }

    @Test
    void withoutEndpointsTheEpochIsZero() {
        assertThat(Endpoints.of(plan, Map.of())).isEqualTo(new Endpoints(0, List.of()));
    }

    @Test
    void theOrderOfMembersDoesNotChangeTheEpoch() {
        Map<Endpoint, Tasks> one = new LinkedHashMap<>(Map.of(A, active(0, 1)));
        one.put(B, active(2));
        Map<Endpoint, Tasks> other = new LinkedHashMap<>(Map.of(B, active(2)));
        other.put(A, active(1, 0));

        assertThat(Endpoints.of(plan, one)).isEqualTo(Endpoints.of(plan, other));
    }

    @Test
    void everyChangeGivesAnotherEpoch() {
        List<Map<Endpoint, Tasks>> states = List.of(
                Map.of(A, active(0), B, active(1)),
                Map.of(A, active(1), B, active(0)),
                Map.of(A, active(0), B, Tasks.NONE),
                Map.of(A, active(0)),
                Map.of(B, active(0)),
                Map.of(new Endpoint("a", 81), active(0)),
                Map.of(A, new Tasks(Map.of(), Map.of("0", List.of(0)))));

        assertThat(states.stream().map(state -> Endpoints.of(plan, state).epoch()))
                .doesNotHaveDuplicates()
                .allMatch(epoch -> epoch > 0);
    }
}
