/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.cluster.SluiceNode;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.ErrorCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code docs/reference/metrics.md} names the metrics of a node with a listener: all of them, and no other but those of HTTP. */
class MetricsDocIT {
    private static final Path PAGE = Path.of("..", "docs", "reference", "metrics.md");
    private static final Pattern ROW = Pattern.compile("^\\| `(sluice\\.[a-z.]+)` \\|", Pattern.MULTILINE);

    /** Metrics of HTTP, Connect and the schema registry, and those that appear with their first use. */
    private static final Pattern NOT_ON_A_PLAIN_NODE = Pattern.compile(
            "sluice\\.((http|websocket|engine|connect|mirror|schemas|tls|audit|authentication|authorization)\\..*|share\\.lag)");

    /** For what is counted by group and partition: of the one topic that there is, the groups' own. */
    private static void commitAnOffset(SluiceNode node) {
        NewOffset offset = new NewOffset(GroupCoordinators.TOPIC, new UUID(0, 0), 0, 0, -1, "");
        Awaitility.await("a coordinator is there").untilAsserted(() -> {
            Committed answer = node.groupAccess()
                    .ask(new Commit("g", -1, "", null, -1, false, List.of(offset)), 10_000)
                    .get(90, TimeUnit.SECONDS);
            assertThat(answer.error()).isEqualTo(ErrorCode.NONE);
        });
    }

    @Test
    void thePageNamesEveryMetric(@TempDir Path data) throws Exception {
        // Given
        Set<String> documented = new TreeSet<>();
        Matcher row = ROW.matcher(Files.readString(PAGE));
        while (row.find()) {
            if (!NOT_ON_A_PLAIN_NODE.matcher(row.group(1)).matches()) {
                documented.add(row.group(1));
            }
        }

        try (Cluster cluster = Cluster.start(data, 1, id -> Map.of("sluice.group.lag.interval.ms", "50"))) {
            MeterRegistry registry = cluster.member(1).meters();

            // When
            commitAnOffset(cluster.member(1).node());

            // Then: the gauges of the lag appear one after the other
            Awaitility.await().untilAsserted(() -> assertThat(registry.getMeters().stream()
                            .map(meter -> meter.getId().getName())
                            .distinct())
                    .containsExactlyInAnyOrderElementsOf(documented));
        }
    }
}
