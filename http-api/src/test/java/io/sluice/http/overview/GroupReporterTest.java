/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.Described;
import io.sluice.actors.group.GroupResponse.FetchedOffsets;
import io.sluice.actors.group.GroupResponse.Listed;
import io.sluice.actors.group.GroupResponse.ListedGroup;
import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.streams.Topology;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupReporterTest {
    private static final Listed LISTED =
            new Listed(ErrorCode.NONE, List.of(new ListedGroup("app", "streams", "Empty", "streams")));
    private static final Map<String, GroupResponse> RESPONSES = Map.of(
            "Describe", new Described(ErrorCode.NONE, "app", "Empty", "streams", "", List.of(), GroupType.STREAMS),
            "DescribeStreamsGroup",
                    new StreamsGroupDescribed(
                            ErrorCode.NONE, null, "Empty", 1, 1, new Topology(0, List.of()), List.of(), List.of()),
            "FetchOffsets", new FetchedOffsets(ErrorCode.NONE, Map.of()));

    @ParameterizedTest
    @CsvSource({
        "nothing, NONE, 1, true",
        "DescribeStreamsGroup, COORDINATOR_NOT_AVAILABLE, 1, false",
        "DescribeStreamsGroup, GROUP_ID_NOT_FOUND, 1, true",
        "FetchOffsets, NOT_COORDINATOR, 1, false",
        "Describe, NOT_COORDINATOR, 0, false",
        "Describe, GROUP_ID_NOT_FOUND, 0, true"
    })
    void aFailureMakesTheReportIncompleteUnlessTheGroupIsGone(
            String failing, ErrorCode error, int groups, boolean isComplete) {
        var reporter = new GroupReporter(node(failing, error), Runnable::run, InstantSource.system());

        GroupReporter.Found found = reporter.report().join();

        assertThat(found.groups()).hasSize(groups);
        assertThat(found.isComplete()).isEqualTo(isComplete);
    }

    @SuppressWarnings("unchecked")
    private static Node node(String failing, ErrorCode error) {
        GroupCoordinators coordinators = fake(GroupCoordinators.class, (proxy, method, arguments) -> {
            var reply = (Consumer<GroupResponse>) arguments[arguments.length - 1];
            if (arguments[0] instanceof GroupRequest<?> request) {
                String name = request.getClass().getSimpleName();
                reply.accept(name.equals(failing) ? request.failed(error) : RESPONSES.get(name));
            } else {
                reply.accept(LISTED);
            }
            return null;
        });
        return fake(Node.class, (proxy, method, arguments) -> method.getName().equals("groups") ? coordinators : null);
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
