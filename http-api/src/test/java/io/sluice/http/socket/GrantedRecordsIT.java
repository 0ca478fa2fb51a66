/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.socket.frame.FrameFormat;
import io.sluice.http.testing.QueueNode;
import io.sluice.http.testing.TestSocket;
import io.sluice.http.testing.Web;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.settings.value.Principal;
import io.sluice.testing.Checkout;
import io.sluice.testing.Seed;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the holder of a grant can read and write on a real node. Unless a test says otherwise, a super user issues it. */
class GrantedRecordsIT {
    @RegisterExtension
    static final QueueNode NODE = new QueueNode();

    @BeforeAll
    static void createTopics() throws Exception {
        NODE.queue("foreign", 1);
        NODE.queue("empty", 0);
    }

    private static String read(String topic, String customer) {
        return "{'topic':'" + topic + "','filter':'$.c == :c','parameters':{'c':'" + customer + "'}}";
    }

    private static String reading(String... entries) throws Exception {
        return NODE.grant("root", "ann", "'read':" + List.of(entries));
    }

    private static String writing(String subject, String topic, String rule) throws Exception {
        return NODE.grant("root", subject, "'write':[{'topic':'" + topic + "'," + rule + "}]");
    }

    private static void append(String topic, String key, String customer) throws Exception {
        NODE.post(
                "/v1/topics/" + topic + "/records?value=json",
                "{'key':'%s','value':{'c':'%s'},'headers':{'c':'%<s'}}".formatted(key, customer));
    }

    private static HttpResponse<String> write(String grant, String path, String type, String body) throws Exception {
        return NODE.web.send(NODE.withGrant(grant, "/v1/topics/" + path)
                .header("Content-Type", "application/" + type)
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    private static JsonNode stored(String topic) throws Exception {
        return NODE.get("/v1/topics/" + topic + "/partitions/0/records").get("records");
    }

    @Test
    void aPageGetsAllRecordsOfItsGrantAndNothingOfOthers() throws Exception {
        var property = new GrantedReadsProperty(NODE, Seed.get());

        for (int i = 0; i < 60; i++) {
            property.checkOneGrant("page " + i);
        }
    }

    static List<String> clientFrames() throws Exception {
        try (Stream<Path> schemas = Files.list(Checkout.file("http-api/src/main/resources/io/sluice/http/schema"))) {
            return schemas.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("client-"))
                    .map(name -> name.replaceAll("client-|\\.json", ""))
                    .toList();
        }
    }

    /** A new frame fails here until it is refused, or listed as one that only steers a subscription. */
    @ParameterizedTest
    @MethodSource("clientFrames")
    void noFrameReachesBeyondTheGrant(String type) throws Exception {
        String fields = switch (type) {
            case "authenticate" -> "'ticket':'" + NODE.ticket("root") + "'";
            case "subscribe" -> "'id':'a','topics':['empty','foreign']";
            case "produce" -> "'id':'a','topic':'empty','records':[{'v':'x'}]";
            case "query" -> "'id':'a','sql':'PRINT foreign'";
            case "commit", "seek" -> "'id':'a','positions':{'foreign':{'0':0}}";
            case "ack" -> "'id':'a','topic':'empty','partition':0,'accept':[[0,0]]";
            case "credit" -> "'id':'a','records':1";
            default -> "'id':'a'";
        };
        String path = type.equals("produce") ? WebSocketRoute.PRODUCE : WebSocketRoute.SUBSCRIBE;
        try (TestSocket socket = NODE.socketWith(reading(read("empty", "ann")), path)) {
            socket.say("{'type':'" + type + "'," + fields + "}");

            socket.expectError(
                    switch (type) {
                        case "authenticate" -> "UNAUTHORIZED";
                        case "credit", "seek", "pause", "resume", "unsubscribe" -> "UNKNOWN_SUBSCRIPTION";
                        default -> "FORBIDDEN";
                    });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"'from':{'group':'g'}", "'from':{'share':'g'}", "'value':'schema'"})
    void groupsQueuesAndAnotherDecodingAreRefused(String field) throws Exception {
        try (TestSocket socket = NODE.socketWith(reading(read("empty", "ann")), WebSocketRoute.SUBSCRIBE)) {
            socket.say("{'type':'subscribe','id':'a','topics':['empty']," + field + "}");

            socket.expectError("FORBIDDEN");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"foreign", "absent"})
    void anotherTopicIsRefusedWhetherOrNotItExists(String topic) throws Exception {
        String grant = reading(read("empty", "ann"));

        for (String path : List.of("/stream", "/partitions/0/records", "/producer?name=a")) {
            Web.problem(NODE.web.send(NODE.withGrant(grant, "/v1/topics/" + topic + path)), 403, "forbidden");
        }
        Web.problem(write(grant, topic + "/records", "json", "{'key':'ann'}"), 403, "forbidden");
    }

    @Test
    void aSeekKeepsTheFilterAndTheTopics() throws Exception {
        NODE.queue("sought", 3);
        append("sought", "k", "ann");
        try (TestSocket socket = NODE.socketWith(reading(read("sought", "ann")), WebSocketRoute.SUBSCRIBE)) {
            socket.subscribe("a", "sought", "\"latest\"", 10);
            socket.expect("subscribed");

            socket.say("{'type':'seek','id':'a','positions':{'foreign':{'0':0}}}");
            socket.say("{'type':'seek','id':'a','positions':{'sought':{'0':0}}}");

            socket.expectError("MALFORMED_FRAME");
            socket.expect("subscribed");
            assertThat(socket.expect("records").findValuesAsText("o")).containsExactly("3");
        }
    }

    @Test
    void aKeyThatLeavesTheGrantIsRemovedWithoutItsNewRecord() throws Exception {
        NODE.queue("moved", 0);
        append("moved", "hers", "ann");
        append("moved", "his", "bob");
        try (TestSocket socket = NODE.socketWith(reading(read("moved", "ann")), WebSocketRoute.SUBSCRIBE)) {
            socket.subscribe("a", "moved", "\"snapshot\"", 10);
            socket.expect("subscribed");
            socket.expect("records");
            socket.expect("caught_up");

            NODE.post("/v1/topics/moved/records", "{'key':'his'}");
            append("moved", "hers", "bob");

            assertThat(socket.expect("records").toString())
                    .contains("hers", "removed")
                    .doesNotContain("his", "bob");
        }
    }

    @Test
    void aRenewalEndsOnlyTheSubscriptionsWhoseEntryDiffers() throws Exception {
        String first = reading(read("kept", "ann"), read("changed", "ann"), read("lost", "ann"));
        try (TestSocket socket = NODE.socketWith(first, WebSocketRoute.SUBSCRIBE)) {
            for (String topic : List.of("kept", "changed", "lost")) {
                NODE.queue(topic, 0);
                socket.subscribe(topic, topic, "\"earliest\"", 10);
                socket.expect("subscribed");
            }

            socket.say(
                    "{'type':'authenticate','ticket':'" + reading(read("kept", "ann"), read("changed", "bob")) + "'}");

            socket.expect("authenticated");
            assertThat(socket.expectError("FORBIDDEN").get("id").asText()).isEqualTo("lost");
            assertThat(socket.expectError("GRANT_CHANGED").get("id").asText()).isEqualTo("changed");
            append("changed", "k", "ann");
            append("kept", "k", "ann");
            assertThat(socket.expect("records").get("id").asText()).isEqualTo("kept");
        }
    }

    @Test
    void aGrantLosesWhatItsIssuerLoses() throws Exception {
        Principal shop = Principal.user("shop");
        add(Acl.allow(shop, Operation.ALL, Resource.topic("empty")));
        String grant = NODE.grant(
                "shop", "ann", "'read':[" + read("empty", "ann") + "],'write':[{'topic':'empty','key':'a'}]");
        try (TestSocket socket = NODE.socketWith(grant, WebSocketRoute.SUBSCRIBE)) {
            socket.subscribe("a", "empty", "\"earliest\"", 10);
            socket.expect("subscribed");

            add(Acl.deny(shop, Operation.ALL, Resource.topic("empty")));

            socket.expectError("FORBIDDEN");
            Web.problem(write(grant, "empty/records", "json", "{'key':'a'}"), 403, "forbidden");
        }
    }

    private static void add(Acl acl) {
        NODE.controller().createAcls(List.of(acl)).toCompletableFuture().join();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            key        ; 'key':'ann/1'                      ; 'k':'ann/1'
            key        ; 'keyBase64':'Ym9iLw=='             ; 'kx':'Ym9iLw=='
            key        ; 'partition':0                      ; 'p':0
            key        ; 'timestamp':5                      ; 't':5
            key        ; 'headers':{'sluice.subject':'bob'} ; 'h':[['sluice.subject','bob']]
            key        ; 'headers':{'__key_schema_id':'x'}  ; 'h':[['__key_schema_id','x']]
            key_prefix ; 'key':'anna/1'                     ; 'k':'anna/1'
            key_prefix ; 'key':'an'                         ; 'k':'an'
            key_prefix ; 'value':'no key'                   ; 'v':'no key'
            """)
    void aRecordOutsideTheGrantIsRefusedInEveryForm(String rule, String members, String fields) throws Exception {
        String grant = writing("ann", "empty", "'" + rule + "':'ann/'");
        String record = "{" + members + "}";
        try (TestSocket socket = NODE.socketWith(grant, WebSocketRoute.PRODUCE)) {
            socket.say("{'type':'produce','id':'p','topic':'empty','records':[{'k':'ann/'},{" + fields + "}]}");

            socket.expectError("FORBIDDEN");
        }
        Web.problem(write(grant, "empty/records", "json", "[{'key':'ann/'}," + record + "]"), 403, "forbidden");
        Web.problem(write(grant, "empty/records", "x-ndjson", record), 403, "forbidden");
        assertThat(write(grant, "empty/records?results=lines", "x-ndjson", record)
                        .body())
                .contains("problem:forbidden");
        assertThat(stored("empty")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "base64"})
    void theRuleAppliesToTheBytesOfAKey(String encoding) throws Exception {
        String grant = writing("anna", "empty", "'key':'anna'");

        Web.problem(write(grant, "empty/records?key=" + encoding, "json", "{'key':'anna'}"), 403, "forbidden");
    }

    @Test
    void emptyRecordsCannotMultiplyTheirKey() throws Exception {
        String grant = writing("ann", "empty", "'key':'" + "k".repeat(200) + "'");

        Web.problem(
                write(
                        grant,
                        "empty/records",
                        "json",
                        Collections.nCopies(20_000, "{}").toString()),
                413,
                "too-large");
    }

    @Test
    void everyWrittenRecordHasTheKeyAndTheSubject() throws Exception {
        NODE.queue("carts", 0);
        String grant = writing("zoë", "carts", "'key':'z/1'");

        Web.json(write(writing("zoë", "carts", "'key_prefix':'z/'"), "carts/records", "json", "{'key':'z/1'}"), 200);
        Web.json(write(grant, "carts/records?body=values", "x-ndjson", "7"), 200);
        try (TestSocket socket = NODE.socketWith(grant, WebSocketRoute.PRODUCE)) {
            socket.say("{'type':'produce','id':'p','topic':'carts','records':[{'v':'x'}]}");
            socket.expect("produced");
        }

        assertThat(stored("carts")).hasSize(3).allSatisfy(record -> {
            assertThat(record.get("key").asText()).isEqualTo("z/1");
            assertThat(record.get("headers")).hasToString("[{\"key\":\"sluice.subject\",\"value\":\"zoë\"}]");
        });
    }

    @Test
    void aWriteOverCborFollowsTheGrant() throws Exception {
        NODE.queue("binary", 0);
        String frame = "{'type':'produce','id':'p','topic':'binary','records':[{@}]}";
        try (TestSocket socket =
                NODE.socketWith(writing("ann", "binary", "'key':'a'"), WebSocketRoute.PRODUCE, FrameFormat.CBOR)) {
            for (String outside : List.of("'k':'b'", "'h':[['sluice.subject','bob']]")) {
                socket.say(frame.replace("@", outside));
                socket.expectError("FORBIDDEN");
            }
            socket.say(frame.replace("@", "'v':'x'"));
            socket.expect("produced");
        }

        assertThat(stored("binary")).singleElement().satisfies(record -> {
            assertThat(record.findValuesAsText("key")).containsExactly("a", "sluice.subject");
            assertThat(record.findValuesAsText("value")).containsExactly("x", "ann");
        });
    }

    @Test
    void eachSubjectHasItsOwnProducerNames() throws Exception {
        NODE.queue("named", 0);
        String path = "named/records?producer=till&sequence=0";
        NODE.post("/v1/topics/" + path, "{'key':'k'}");

        for (String subject : List.of("ann", "bob")) {
            String grant = writing(subject, "named", "'key':'k'");
            var position = NODE.web.send(NODE.withGrant(grant, "/v1/topics/named/producer?name=till"));
            assertThat(Web.json(position, 200).get("next").asInt()).isZero();
            Web.json(write(grant, path, "json", "{'key':'k'}"), 200);
            try (TestSocket socket = NODE.socketWith(grant, WebSocketRoute.PRODUCE)) {
                socket.say("{'type':'produce','id':'p','topic':'named','producer':'till','sequence':0,'records':[{}]}");
                socket.expect("produced");
            }
        }

        assertThat(stored("named")).hasSize(3);
    }
}
