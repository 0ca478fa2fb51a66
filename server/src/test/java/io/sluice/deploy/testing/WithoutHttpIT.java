/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.testing;

import static org.assertj.core.api.Assertions.assertThat;

import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.http.record.NewRecord;
import io.sluice.node.Node;
import io.sluice.server.http.ThreeBrokers;
import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.node.Readiness;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writing from inside the JVM needs no HTTP, also for partitions that another node leads. */
class WithoutHttpIT {
    private static final Map<String, String> SETTINGS =
            Map.of("sluice.http.listen", "none", "sluice.cluster.voters", "1");

    @Test
    void aStreamWritesToTheLeadersOfBothNodes(@TempDir Path data) {
        // Given
        List<Integer> ports = ReservedPorts.next(2);
        try (SluiceBroker one = member(data, 1, ports);
                SluiceBroker two = member(data, 2, ports)) {
            List<Node> nodes = List.of(one.broker().node(), two.broker().node());
            Readiness.awaitMembers(nodes);
            Patience.resultOf(nodes.get(0)
                    .controller()
                    .createTopics(List.of(new NewTopic("split", 2, (short) 1, List.of(), Map.of())), false, 90_000));
            Readiness.awaitTopic(nodes, "split");

            // When
            List<Appended> appended = Patience.resultOf(Source.range(0, 999)
                    .map(number -> NewRecord.of(null, "v" + number).in(number % 2))
                    .via(one.appending("split"))
                    .runWith(Sink.seq(), one.broker().actorSystem()));

            // Then
            assertThat(appended)
                    .isEqualTo(IntStream.range(0, 1000)
                            .mapToObj(number -> new Appended("split", number % 2, number / 2))
                            .toList());
            assertThat(two.broker()
                            .metrics()
                            .get("sluice.remote.appends.served.bytes")
                            .counter()
                            .count())
                    .isPositive();
        }
    }

    private static SluiceBroker member(Path data, int id, List<Integer> ports) {
        return ThreeBrokers.member(data, id, ports, SETTINGS)
                .config("sluice.cluster.seeds", "127.0.0.1:" + ports.get(0))
                .start();
    }
}
