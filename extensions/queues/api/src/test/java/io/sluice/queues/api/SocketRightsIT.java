/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cluster.metadata.Controller;
import io.sluice.http.testing.QueueNode;
import io.sluice.http.testing.TestSocket;
import io.sluice.http.testing.Web;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.quota.QuotaEntity;
import io.sluice.security.quota.QuotaType;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.ScramMechanism;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import io.sluice.testing.OwnThread;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rights, users and quotas inside the WebSockets and queues of a real node. Each test has its own user. */
@Timeout(300)
class SocketRightsIT {
    private static final String SUBSCRIBE = "/v1/subscribe";
    private static final String PRODUCE = "/v1/produce";
    private static final String EARLIEST = "\"earliest\"";

    @RegisterExtension
    static final QueueNode NODE = new QueueNode();

    private static void done(CompletionStage<Controller.Outcome> change) {
        assertThat(change.toCompletableFuture().join().error()).isEqualTo(ErrorCode.NONE);
    }

    private static void allow(String user, Operation operation, Resource... resources) {
        done(NODE.controller()
                .createAcls(Stream.of(resources)
                        .map(resource -> Acl.allow(Principal.user(user), operation, resource))
                        .toList()));
    }

    private static void deny(String user, Resource resource) {
        done(NODE.controller().createAcls(List.of(Acl.deny(Principal.user(user), Operation.ALL, resource))));
    }

    private static void quota(String user, QuotaType type, double rate) {
        done(NODE.controller()
                .alterQuotas(List.of(new QuotaChange(new QuotaEntity(user, null, null), type.key(), rate)), 90_000));
    }

    private static void produce(TestSocket socket, String topic, String value) {
        socket.say("{'type':'produce','id':'p','topic':'" + topic + "','records':[{'v':'" + value + "'}]}");
    }

    @Test
    void aHiddenTopicLooksLikeAMissingOne() throws Exception {
        NODE.queue("hidden", 1);
        allow("ann", Operation.READ, Resource.group("g"));
        try (TestSocket socket = NODE.socket("ann", SUBSCRIBE)) {
            for (String from : List.of(EARLIEST, "{\"group\":\"g\"}", "{\"share\":\"g\"}")) {
                socket.subscribe("a", "hidden", from, 1);
                socket.subscribe("a", "absent", from, 1);

                assertThat(socket.expectError("FORBIDDEN").toString().replace("hidden", "absent"))
                        .isEqualTo(socket.expectError("FORBIDDEN").toString());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"group", "share"})
    void aMemberNeedsTheGroupAsLongAsItReads(String name) throws Exception {
        NODE.queue(name, 1);
        allow(name, Operation.READ, Resource.topic(name));
        String from = "{\"%s\":\"%<s\"}".formatted(name);
        try (TestSocket socket = NODE.socket(name, SUBSCRIBE)) {
            socket.subscribe("a", name, from, 1);
            socket.expectError("FORBIDDEN");
            allow(name, Operation.READ, Resource.group(name));
            socket.subscribe("a", name, from, 1);
            socket.expect("subscribed");
            socket.expect("records");

            deny(name, Resource.group(name));

            assertThat(socket.expectError("FORBIDDEN").get("fatal").asBoolean()).isTrue();
        }
    }

    @Test
    void namingADeadLetterTopicNeedsTheRightToWriteIt() throws Exception {
        String topic = "'errors.deadletterqueue.topic.name':'dlq.named'";
        allow("ida", Operation.ALTER_CONFIGS, Resource.group("naming"));
        Web.problem(NODE.patch("ida", "naming", topic), 403, "forbidden");

        allow("ida", Operation.WRITE, Resource.topic("dlq.named"));

        assertThat(NODE.patch("ida", "naming", topic).statusCode()).isEqualTo(204);
    }

    @Test
    void deadLettersAreReadByExactlyThoseWhoMayReadTheirSource() throws Exception {
        NODE.queue("secret", 1);
        allow("ina", Operation.READ, Resource.topic("secret"));
        allow("ivo", Operation.READ, Resource.topic("dlq.secret"));

        NODE.deadLetter("secret", true);

        String path = "/v1/topics/dlq.secret/partitions/0/records?offset=0";
        assertThat(Web.json(NODE.web.send(NODE.request("ina", path)), 200).toString())
                .contains("job 0");
        Web.problem(NODE.web.send(NODE.request("ivo", path)), 403, "forbidden");
    }

    @Test
    void aLostRightEndsOnlyItsSubscription() throws Exception {
        try (TestSocket socket = NODE.socket("bob", SUBSCRIBE)) {
            for (String topic : List.of("lost", "kept")) {
                NODE.queue(topic, 0);
                allow("bob", Operation.READ, Resource.topic(topic));
                socket.subscribe(topic, topic, EARLIEST, 10);
                socket.expect("subscribed");
            }

            deny("bob", Resource.topic("lost"));
            NODE.produce("lost", 1);
            NODE.produce("kept", 1);

            assertThat(socket.expectError("FORBIDDEN").get("id").asText()).isEqualTo("lost");
            assertThat(socket.expect("records").get("id").asText()).isEqualTo("kept");
        }
    }

    @Test
    void everyProduceFrameIsJudged() throws Exception {
        NODE.queue("written", 0);
        try (TestSocket socket = NODE.socket("cat", PRODUCE)) {
            produce(socket, "written", "before");
            socket.expectError("FORBIDDEN");
            allow("cat", Operation.WRITE, Resource.topic("written"));
            produce(socket, "written", "during");
            socket.expect("produced");
            deny("cat", Resource.topic("written"));
            produce(socket, "written", "after");
            socket.expectError("FORBIDDEN");
        }

        assertThat(NODE.get("/v1/topics/written/partitions/0/records?offset=0").findValuesAsText("value"))
                .containsExactly("during");
    }

    @Test
    void twoUsersDoNotShareTheNumbersOfAProducerName() throws Exception {
        NODE.queue("named", 0);
        allow("dan", Operation.WRITE, Resource.topic("named"));
        for (String user : List.of("root", "dan")) {
            try (TestSocket socket = NODE.socket(user, PRODUCE)) {
                socket.say(
                        "{'type':'produce','id':'p','topic':'named','producer':'till','sequence':0,'records':[{'v':'x'}]}");

                assertThat(socket.expect("produced").findValues("duplicate")).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SUBSCRIBE, PRODUCE})
    void onlyATicketOfTheSameUserExtendsASession(String path) throws Exception {
        try (TestSocket socket = NODE.socket("eve", path)) {
            socket.say("{'type':'authenticate','ticket':'" + NODE.ticket("root") + "'}");
            socket.say("{'type':'authenticate','ticket':'" + NODE.ticket("eve") + "'}");

            socket.expectError("UNAUTHORIZED");
            socket.expect("authenticated");
        }
    }

    @Test
    void sluiceJsLogsInAndStopsWhenItsUserIsDeleted() throws Exception {
        NODE.queue("mine", 0);
        allow("fay", Operation.ALL, Resource.topic("mine"));
        NODE.controller()
                .alterUsers(List.of(Controller.UserChange.set(
                        "fay", ScramCredential.ofPassword(ScramMechanism.SHA_256, 4096, Secret.of("pässword")))))
                .toCompletableFuture()
                .join();
        NODE.produce("mine", 1);
        var deleted = CompletableFuture.runAsync(
                () -> {
                    await().until(() -> NODE.get("/v1/topics/mine/partitions/0/records")
                                    .get("end")
                                    .asInt()
                            == 2);
                    NODE.controller().alterUsers(List.of(Controller.UserChange.delete("fay", ScramMechanism.SHA_256)));
                },
                OwnThread::start);

        List<String> output = NODE.script("fay", """
    const fay = { user: 'fay', password: 'pässword' };
    await subscribe(url, { topic: 'other', credentials }).next().catch((error) => console.log(error.code));
    try {
      for await (const record of subscribe(url, { topic: 'mine', from: 'earliest', credentials: fay })) {
        if (!record.offset) await produce(url, 'mine', [{ value: 'seen' }], { credentials: fay });
      }
    } catch (error) {
      console.log(error.code);
    }
    """);

        assertThat(output).containsExactly("FORBIDDEN", "UNAUTHORIZED");
        deleted.join();
    }

    @Test
    void aReaderOverItsQuotaIsPausedButNotCut() throws Exception {
        NODE.queue("slow", 1000);
        allow("gil", Operation.READ, Resource.topic("slow"));
        quota("gil", QuotaType.FETCH, 1);
        try (TestSocket socket = NODE.socket("gil", SUBSCRIBE)) {
            socket.subscribe("a", "slow", EARLIEST, 10);
            socket.expect("subscribed");
            socket.expect("records");

            socket.say("{'type':'credit','id':'a','records':1}");
            for (int i = 0; i < 2; i++) {
                socket.say("{'type':'pause','id':'unknown'}");
                socket.expectError("UNKNOWN_SUBSCRIPTION");
            }

            quota("gil", QuotaType.FETCH, QuotaChange.REMOVED);
            assertThat(socket.expect("records").findValuesAsText("o")).containsExactly("10");
        }
    }

    @Test
    void aWriterOverItsQuotaIsNotRead() throws Exception {
        NODE.queue("held", 0);
        allow("hal", Operation.WRITE, Resource.topic("held"));
        quota("hal", QuotaType.PRODUCE, 1);
        try (TestSocket socket = NODE.socket("hal", PRODUCE)) {
            produce(socket, "held", "x".repeat(5000));
            socket.expect("produced");

            produce(socket, "held", "last");
            NODE.produce("held", 1);
            NODE.produce("held", 1);

            quota("hal", QuotaType.PRODUCE, QuotaChange.REMOVED);
            assertThat(socket.expect("produced").findValuesAsText("o")).containsExactly("3");
        }
    }

    @Test
    void theRoutesOfAQueueNeedItsTopicToo() throws Exception {
        NODE.queue("routes", 2);
        allow("ida", Operation.READ, Resource.group("routes"));
        JsonNode lease = NODE.lease("routes", 1).at("/0/lease");

        Web.problem(NODE.post("ida", "/v1/queues/routes/lease", "{'topics':['routes']}"), 403, "forbidden");
        Web.problem(
                NODE.post(
                        "ida",
                        "/v1/queues/routes/acks",
                        "{'lease':" + lease + ",'topic':'routes','partition':0,'accept':[[0,0]]}"),
                403,
                "forbidden");
        Web.problem(NODE.web.send(NODE.request("ida", "/v1/queues/routes/stream?topics=routes")), 403, "forbidden");

        assertThat(Web.json(NODE.web.send(NODE.request("ida", "/v1/queues/routes")), 200)
                        .get("partitions"))
                .isEmpty();
        NODE.awaitCounts("routes", 1, 1, 0);
    }

    @Test
    void aStreamThatLosesItsRightReleasesItsRecords() throws Exception {
        NODE.queue("events", 1);
        allow("joe", Operation.READ, Resource.group("events"), Resource.topic("events"));
        try (Stream<String> stream = NODE.stream("joe", "events", 1)) {
            Iterator<String> events = stream.iterator();
            assertThat(events.next()).contains("lease");

            deny("joe", Resource.topic("events"));

            assertThat(events.next()).contains("urn:sluice:problem:forbidden");
            NODE.awaitCounts("events", 1, 0, 1);
        }
    }

    @Test
    void aRedriveNeedsEachOfItsRights() throws Exception {
        NODE.queue("back", 1);
        NODE.deadLetter("back", true);
        List<Resource> needed = List.of(Resource.group("back"), Resource.topic("back"));
        for (int missing = 0; missing <= needed.size(); missing++) {
            for (int i = 0; i < needed.size(); i++) {
                if (i != missing) {
                    allow("kim" + missing, Operation.READ, needed.get(i));
                }
            }

            Web.json(
                    NODE.post("kim" + missing, "/v1/queues/back/redrive", "{'partition':0,'offset':0}"),
                    missing == needed.size() ? 200 : 403);
        }
    }
}
