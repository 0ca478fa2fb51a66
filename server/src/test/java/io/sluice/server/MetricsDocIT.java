/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.Checkout;
import io.sluice.testing.NodeSettings;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code docs/reference/metrics.md} names the metrics of a node with all its services, and no others. */
@Tag("slow")
class MetricsDocIT {
    private static final Path PAGE = Checkout.file("docs/reference/metrics.md");
    private static final Pattern ROW = Pattern.compile("^\\| `(sluice\\.[a-z.]+)` \\|", Pattern.MULTILINE);

    /** These appear with their first use. */
    private static final Pattern NOT_ON_A_PLAIN_NODE = Pattern.compile(
            "sluice\\.((connector|mirror|mqtt|tls|audit|authentication|authorization)\\..*|share\\.lag)");

    /** For what is counted by group and partition: of the one topic that there is, the groups' own. */
    private static void commitAnOffset(Node node) {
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

        try (Broker broker = Broker.start(
                BrokerSettings.parse(NodeSettings.of(Map.of(
                        "log.dirs", data.toString(),
                        "listeners", "PLAINTEXT://127.0.0.1:0",
                        "sluice.http.listen", "127.0.0.1:0",
                        "sluice.group.lag.interval.ms", "50"))),
                Wiring.STANDARD,
                () -> {})) {
            MeterRegistry registry = broker.metrics();

            // When
            commitAnOffset(broker.node());

            // Then: the gauges of the lag appear one after the other
            Awaitility.await()
                    .untilAsserted(() -> assertThat(registry.getMeters().stream()
                                    .map(meter -> meter.getId().getName())
                                    .filter(name -> name.startsWith("sluice."))
                                    .distinct())
                            .containsExactlyInAnyOrderElementsOf(documented));
        }
    }
}
