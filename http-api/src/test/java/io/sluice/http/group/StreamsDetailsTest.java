/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.log.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StreamsDetailsTest {
    @Test
    void aGroupThatIsTooLargeToRelayKeepsItsLagAndNamesTheLimit() {
        var refused = new DescribeStreamsGroup("app").failed(ErrorCode.MESSAGE_TOO_LARGE);
        Map<String, Object> description = new HashMap<>(Map.of("group", "app", "state", "Stable", "lag", 7));

        new StreamsDetails(refused, topic -> true, topic -> true).addTo(description);

        assertThat(description).containsEntry("lag", 7).containsEntry("state", "Stable");
        assertThat(description.get("topologyProblem")).asString().contains("sluice.group.relay.message.max.bytes");
    }
}
