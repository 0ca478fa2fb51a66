/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.cli.Cli;
import io.sluice.cli.Cli.Said;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.http.ThreeBrokers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RemoveRaftVoterOptions;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DuplicateVoterException;
import org.apache.kafka.common.errors.InconsistentClusterIdException;
import org.apache.kafka.common.errors.VoterNotFoundException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Each test begins and ends with the voters 1, 2 and 3. */
@Isolated("System.out is where commands write")
@Tag("slow")
class VotersCommandIT {
    private static final List<SluiceBroker> BROKERS = new ArrayList<>();

    @TempDir
    private static Path data;

    private final SluiceBroker first = BROKERS.get(0);
    private final Cli cli = new Cli(first.bootstrap());

    @BeforeAll
    static void start() throws Exception {
        BROKERS.addAll(ThreeBrokers.start(data, (builder, index) -> {}));
    }

    @AfterAll
    static void stop() {
        ThreeBrokers.stop(BROKERS);
    }

    @Test
    void theVotersShrinkMoveAndGrow() {
        // Given
        cli.out("topics", "create", "single", "-r", "1");
        assertThat(voters("2")).endsWith("the only voter is 2\n");
        assertThat(voters("3")).isEqualTo("added voter 3\nremoved voter 2\nthe only voter is 3\n");
        await().untilAsserted(() -> {
            assertThat(cli.out("cluster", "status"))
                    .contains("voter 3 is lost: sluice cluster voters 3,1,2", "with one replica (single)");
            try (var body =
                    first.http().orElseThrow().resolve("/v1/cluster").toURL().openStream()) {
                JsonNode cluster = new ObjectMapper().readTree(body);
                assertThat(cluster.path("voters")).hasToString("[3]");
                assertThat(cluster.path("singleReplicaTopics").asInt()).isOne();
            }
        });

        // When
        String steps = voters("3,1,2");

        // Then
        assertThat(steps).isEqualTo("added voter 1\nadded voter 2\nthe voters are 1, 2 and 3\n");
        assertThat(cli.out("cluster", "voters", "1,2,3", "--json"))
                .isEqualToIgnoringWhitespace("{\"voters\": [1, 2, 3], \"missingVoters\": [], \"changed\": false}");
    }

    @Test
    void aBadTargetChangesNothing() {
        assertThat(cli.run("", "cluster", "voters", "1,2,3,4,5,6"))
                .isEqualTo(new Said(2, "", "sluice: name 1 to 5 voters, not 6\n"));
        assertThat(cli.run("", "cluster", "voters", "1,2,2"))
                .isEqualTo(new Said(2, "", "sluice: name each voter only once\n"));
        assertThat(cli.run("", "cluster", "voters", "9"))
                .isEqualTo(new Said(1, "", "sluice: there is no node 9: they are 1, 2 and 3\n"));
        for (String malformed : List.of("one", ",", "")) {
            assertThat(cli.run("", "cluster", "voters", malformed).exitCode())
                    .as(malformed)
                    .isEqualTo(2);
        }

        assertThat(cli.out("cluster", "voters")).isEqualTo("the voters are 1, 2 and 3\n");
    }

    @Test
    void kafkasClientGetsKafkasErrors() {
        var elsewhere = new RemoveRaftVoterOptions().setClusterId(Optional.of("another"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
            assertThatThrownBy(admin.addRaftVoter(1, Uuid.ZERO_UUID, Set.of()).all()::get)
                    .hasCauseInstanceOf(DuplicateVoterException.class);
            assertThatThrownBy(admin.removeRaftVoter(9, Uuid.ZERO_UUID).all()::get)
                    .hasCauseInstanceOf(VoterNotFoundException.class);
            assertThatThrownBy(
                            admin.removeRaftVoter(1, Uuid.ZERO_UUID, elsewhere).all()::get)
                    .hasCauseInstanceOf(InconsistentClusterIdException.class);
        }
    }

    private String voters(String target) {
        return cli.out("cluster", "voters", target, "--timeout", "90");
    }
}
