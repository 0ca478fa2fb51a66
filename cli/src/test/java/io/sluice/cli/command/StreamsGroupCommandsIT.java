/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.cli.Cli;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.testing.node.StreamsMembers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code sluice groups} with streams groups. */
@Isolated("Cli replaces System.out")
@Tag("slow")
class StreamsGroupCommandsIT {
    private static SluiceBroker broker;
    private static Cli cli;

    @BeforeAll
    static void start() {
        SluiceBroker.Builder builder = SluiceBroker.builder();
        StreamsMembers.SETTINGS.forEach(builder::config);
        broker = builder.start();
        cli = new Cli(broker.bootstrap());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void eachProcessIsShownWithItsTasksAndLag() throws Exception {
        // Given one task with a standby, which has read one record of three
        cli.out("topics", "create", "app");
        cli.out("topics", "create", "app-changelog");
        Cli.succeeded(cli.run("a\nb\nc\n", "produce", "app"));
        cli.out("groups", "reset", "app", "--topic", "app", "--to", "1");
        cli.out("groups", "configure", "app", "streams.num.standby.replicas=1");

        // When
        members("app").joinUntil("Stable", "a");
        members("app").joinUntil("Stable", "a", "b");

        // Then
        assertThat(cli.out("groups", "describe", "app")).isEqualTo("""
                app  (Stable, 2 members, streams group, coordinator is node 1)
                PROCESS    CLIENT    HOST        LAG  ACTIVE TASKS  STANDBY TASKS
                process-a  client-a  /127.0.0.1    2  0_0           -
                process-b  client-b  /127.0.0.1    -  -             0_0
                """);
        JsonNode json = new ObjectMapper().readTree(cli.out("groups", "describe", "app", "--json"));
        assertThat(json.findValues("partitions")).hasToString("[[\"app-0\"], []]");
        assertThat(cli.out("groups", "list")).containsPattern("app +Stable +Streams +streams\n");
        assertThat(cli.out("groups", "lag")).containsPattern("app +app +0 +1 +3 +2\n");
    }

    @Test
    void aGroupThatIsNotReadyNamesItsMissingTopics() {
        members("early").joinUntil("NotReady", "a");

        assertThat(cli.out("groups", "describe", "early"))
                .contains("(NotReady, 1 member", "Missing topics: early, early-changelog\n");
        assertThat(cli.out("groups", "lag", "early")).isEqualTo("no committed offsets\n");
    }

    @Test
    void aGroupIsChangedOnlyWithoutMembers() {
        // Given
        cli.out("topics", "create", "busy");
        Cli.succeeded(cli.run("a\n", "produce", "busy"));
        members("busy").joinUntil("NotReady", "a");
        String[] reset = {"groups", "reset", "busy", "--topic", "busy", "--to", "latest"};
        assertThat(cli.run("", reset).err()).contains("has members now");
        assertThat(cli.run("", "groups", "delete", "busy").err()).contains("has members now");
        assertThat(cli.run("", "consume", "busy", "--group", "busy").err()).contains("in use by Kafka Streams");

        // When
        members("busy").leave("a");

        // Then
        assertThat(cli.out(reset)).containsPattern("busy +0 +- +1\n");
        assertThat(cli.out("groups", "describe", "busy")).contains("(Empty, 0 members, streams group");
        assertThat(cli.out("groups", "delete", "busy")).isEqualTo("deleted busy\n");
    }

    private static StreamsMembers members(String group) {
        return new StreamsMembers(broker.broker().node(), group);
    }
}
