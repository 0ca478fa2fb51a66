/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.group;

import static io.sluice.testing.Stubs.stub;
import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpRequest;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupResponse;
import io.sluice.http.route.Exchange;
import io.sluice.http.testing.OpenCaller;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class GroupListTest {
    @SuppressWarnings("unchecked")
    private static Map<String, Object> page(ErrorCode outcome) {
        Object coordinators = Proxy.newProxyInstance(
                Node.class.getClassLoader(), new Class<?>[] {GroupCoordinators.class}, (self, method, arguments) -> {
                    ((Consumer<GroupResponse.Listed>) arguments[2])
                            .accept(new GroupResponse.Listed(outcome, List.of()));
                    return null;
                });
        Node node = stub(Node.class, Map.of("id", 7, "liveBrokers", Set.of(7), "groups", coordinators));
        return new GroupList(node, null, new GroupCoordination(node), null)
                .page(new Exchange(HttpRequest.GET("/v1/groups"), null, Map.of(), Map.of()).from(new OpenCaller()))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aNodeIsMissingWhileACoordinatorLoads() {
        assertThat(page(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS)).containsEntry("missing", Set.of(7));
        assertThat(page(ErrorCode.NONE)).containsEntry("missing", Set.of());
    }
}
