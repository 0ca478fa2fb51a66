/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.TopicRights;
import io.sluice.http.testing.Web;
import io.sluice.testing.node.StreamsMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request that moves a group's offsets is clear about where to, and its answer about what changes. */
@Tag("slow")
class RestGroupsIT {
    private static final String OFFSETS = "/v1/groups/g/offsets?validate=true";

    @RegisterExtension
    static final RestNode NODE = new RestNode();

    @BeforeAll
    static void create() throws Exception {
        NODE.create("read", 3);
    }

    @Test
    void aGroupOfTheConsumerProtocolHasItsTypeAndAssignment() throws Exception {
        var join = new GroupRequest.EpochHeartbeat(
                GroupType.CONSUMER,
                "modern",
                "m",
                0,
                null,
                null,
                "c",
                "h",
                60_000,
                Set.of("read"),
                null,
                null,
                PartitionSet.EMPTY,
                TopicRights.ALL);

        Awaitility.await().untilAsserted(() -> {
            NODE.web().node.groupAccess().ask(join, 60_000).join();
            assertThat(NODE.web().get("/v1/groups/modern").body())
                    .contains("\"type\":\"consumer\"", "\"assigned\":{\"read\":[0,1,2]}");
        });

        // The list is empty while any coordinator is loading.
        Awaitility.await().untilAsserted(() -> {
            String list = NODE.web().get("/v1/groups").body();
            assertThat(list).contains("\"group\":\"modern\",\"type\":\"consumer\"");
        });
    }

    @Test
    void aSettingOfQueuesIsRefusedForAnotherGroup() throws Exception {
        NODE.create("no-queue", 1);
        NODE.create("no-queue-changelog", 1);
        new StreamsMembers(NODE.web().node, "no-queue").joinUntil("Stable", "a");

        var response =
                NODE.web().send("PATCH", "/v1/groups/no-queue", "{\"configs\": {\"share.delivery.count.limit\": 3}}");

        assertThat(Web.problem(response, 400, "bad-config").toString()).contains("the group is no queue");
    }

    @Test
    void aStreamsGroupHasItsSettingsTopologyAndTasks() throws Exception {
        // Given one task, and a standby that is set before the group exists
        NODE.create("app", 1);
        NODE.create("app-changelog", 1);
        String standbys = "{\"configs\": {\"streams.num.standby.replicas\": %d}}";
        Web.problem(NODE.web().send("PATCH", "/v1/groups/app", standbys.formatted(99)), 400, "bad-config");
        assertThat(NODE.web()
                        .send("PATCH", "/v1/groups/app", standbys.formatted(1))
                        .statusCode())
                .isEqualTo(204);
        var members = new StreamsMembers(NODE.web().node, "app");
        members.joinUntil("Stable", "a");
        members.joinUntil("Stable", "a", "b");

        // When
        JsonNode group = Web.json(NODE.web().get("/v1/groups/app"), 200);

        // Then
        assertThat(group.toString().replace('"', '\''))
                .contains(
                        "'type':'streams'",
                        "'statuses':[]",
                        "'configs':{'streams.num.standby.replicas':'1'}",
                        "'assigned':{'app':[0]},'processId':'process-a','endpoint':'localhost:7070','activeTasks':{'0':[0]},'standbyTasks':{}",
                        "'assigned':{},'processId':'process-b','endpoint':'localhost:7070','activeTasks':{},'standbyTasks':{'0':[0]}",
                        "'topology':[{'id':'0','sources':['app'],'repartitionSources':[],'repartitionSinks':[],'changelogs':['app-changelog']}]");
    }

    @Test
    void aStreamsGroupThatIsNotReadySaysWhyAndIsFoundByItsTopic() throws Exception {
        NODE.create("unfit", 2);
        NODE.create("unfit-changelog", 1);

        new StreamsMembers(NODE.web().node, "unfit").joinUntil("NotReady", "a");

        Awaitility.await().untilAsserted(() -> {
            JsonNode status = list("?details=true&topic=unfit").at("/groups/0/statuses/0");
            assertThat(status.path("code").asText()).isEqualTo("INCORRECTLY_PARTITIONED_TOPICS");
            assertThat(status.path("detail").asText()).contains("unfit-changelog");
            JsonNode rows = Web.json(NODE.web().get("/v1/overview/groups?topic=unfit"), 200);
            assertThat(rows.at("/groups/0/writes")).extracting(JsonNode::asText).containsExactly("unfit-changelog");
        });
        assertThat(list("?details=true&name=unfit&topic=unfit-changelog").path("groups"))
                .isEmpty();
    }

    @Test
    void aStreamsGroupIsResetAndDeletedOnlyWithoutMembers() throws Exception {
        // Given
        NODE.create("stopped", 1);
        NODE.produce("stopped", "[{}, {}]");
        var members = new StreamsMembers(NODE.web().node, "stopped");
        members.joinUntil("NotReady", "a");
        String path = "/v1/groups/stopped";
        String reset = "{\"topic\": \"stopped\", \"to\": \"earliest\"}";
        Web.problem(NODE.web().send("POST", path + "/offsets", reset), 409, "group-in-use");
        Web.problem(NODE.web().send(NODE.web().request(path).DELETE()), 409, "group-in-use");

        // When
        members.leave("a");

        // Then
        Web.json(NODE.web().send("POST", path + "/offsets", reset), 200);
        assertThat(Web.json(NODE.web().get(path), 200).toString()).contains("\"type\":\"streams\"", "\"lag\":2");
        assertThat(NODE.web().send(NODE.web().request(path).DELETE()).statusCode())
                .isEqualTo(204);
        Web.problem(NODE.web().get(path), 404, "unknown-group");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"partitions\": [], \"to\": \"latest\" | The member partitions of the body must be an array of at"
                        + " least one number",
                "\"to\": {\"offsets\": {}} | In the body, the offsets of \"to\" must name at least one partition.",
                "\"to\": {\"offsets\": {\"0\": 0, \"00\": 0}} | In the body, the offsets of \"to\" name partition 0"
                        + " twice.",
                "\"to\": {\"offsets\": {\"0\": 0, \"0\": 0}} | The body has \"0\" twice in one object",
                "\"to\": {\"shift\": \"far\"} | In the body, the shift of \"to\" must be a whole number.",
                "\"to\": {\"shift\": -1} | The group \"g\" has no offset in read that could be shifted",
                "\"to\": \"latest\", \"to\": \"earliest\" | The body has \"to\" twice in one object"
            })
    void whatWouldDoNothingOrOneOfTwoThingsIsRefused(String members, String beginning) throws Exception {
        JsonNode problem = Web.problem(
                NODE.web().send("POST", OFFSETS, "{\"topic\": \"read\", " + members + "}"), 400, "bad-body");

        assertThat(problem.path("detail").asText()).startsWith(beginning);
    }

    @Test
    void withoutPartitionsAllAreMeant() throws Exception {
        JsonNode all = Web.json(NODE.web().send("POST", OFFSETS, "{\"topic\": \"read\", \"to\": \"latest\"}"), 200);
        JsonNode one = Web.json(
                NODE.web().send("POST", OFFSETS, "{\"topic\": \"read\", \"partitions\": [2.0], \"to\": \"latest\"}"),
                200);

        assertThat(all.path("offsets")).hasSize(3);
        assertThat(one.at("/offsets/0/partition").asInt()).isEqualTo(2);
    }

    @Test
    void aShiftIsCountedFromWhatIsCommittedAndEndsWhereTheLogDoes() throws Exception {
        // Given
        NODE.create("shifted", 2);
        NODE.produce("shifted", "[" + "{\"partition\": 0},".repeat(9) + "{\"partition\": 1}]");
        assertThat(moved("shifters", "{\"offsets\": {\"0\": 5}}")).isEqualTo("0: null -> 5");

        // When, then
        assertThat(moved("shifters", "{\"shift\": -2}")).isEqualTo("0: 5 -> 3");
        assertThat(moved("shifters", "{\"shift\": 4}")).isEqualTo("0: 3 -> 7");
        assertThat(moved("shifters", "{\"shift\": 9223372036854775807}")).isEqualTo("0: 7 -> 9");
        assertThat(moved("shifters", "{\"shift\": -9223372036854775808}")).isEqualTo("0: 9 -> 0");
        assertThat(moved("shifters", "\"latest\"")).isEqualTo("0: 0 -> 9, 1: null -> 1");
    }

    @Test
    void groupsAreFoundByPartOfTheNameByNameAndByTopic() throws Exception {
        // Given
        NODE.create("sought", 1);
        for (String position : List.of("Seeker sought", "Seeker read", "seeker-2 read")) {
            String[] parts = position.split(" ", -1);
            String body = "{\"topic\": \"" + parts[1] + "\", \"to\": \"latest\"}";
            Web.json(NODE.web().send("POST", "/v1/groups/" + parts[0] + "/offsets", body), 200);
        }
        Awaitility.await().until(() -> list("").path("missing").isEmpty());

        // When
        JsonNode readers = list("?details=true&search=seeker&topic=sought");

        // Then
        assertThat(readers.findValuesAsText("group")).containsExactly("Seeker");
        assertThat(readers.findValuesAsText("topic")).containsExactly("sought");
        assertThat(list("?search=EEK").findValuesAsText("group")).containsExactly("Seeker", "seeker-2");
        assertThat(list("?name=Seeker").findValuesAsText("group")).containsExactly("Seeker");
        Web.problem(NODE.web().get("/v1/groups?topic=sought"), 400, "bad-parameter");
    }

    private static JsonNode list(String query) throws Exception {
        return Web.json(NODE.web().get("/v1/groups" + query), 200);
    }

    /** What a preview and then the move itself say, which is the same. */
    private static String moved(String group, String to) throws Exception {
        String path = "/v1/groups/" + group + "/offsets";
        String body = "{\"topic\": \"shifted\", \"to\": " + to + "}";
        String preview = moves(Web.json(NODE.web().send("POST", path + "?validate=true", body), 200));
        assertThat(moves(Web.json(NODE.web().send("POST", path, body), 200))).isEqualTo(preview);
        return preview;
    }

    private static String moves(JsonNode answer) {
        List<String> moves = new ArrayList<>();
        for (JsonNode offset : answer.path("offsets")) {
            moves.add(offset.path("partition") + ": " + offset.path("before") + " -> " + offset.path("offset"));
        }
        return String.join(", ", moves);
    }
}
