/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import io.sluice.system.clients.Command;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("connect")
@Tag("soak")
class MongoConnectorsIT {
    private static Mongo mongo;
    private static OwnConnectors sluice;

    @BeforeAll
    static void start(@TempDir Path folder, @TempDir Path data) throws IOException {
        mongo = new Mongo(folder);
        mongo.database("admin").runCommand(bson("{createUser:'me', pwd:'" + OwnConnectors.PASSWORD + "', roles:[]}"));
        sluice = new OwnConnectors(data, "mongodb");
        sluice.createTopics("shop.shop.stock", "orders");
        sluice.create("copy", "--to", url("copy"), "--topics", "shop.shop.stock,orders");
    }

    @AfterAll
    static void stop() {
        try {
            sluice.close();
        } finally {
            mongo.close();
        }
    }

    @Test
    void theCopyOfACollectionEqualsItsSourceAfterARestartOfTheServer() {
        MongoCollection<BsonDocument> stock = collection("shop", "stock");
        stock.insertMany(List.of(
                bson("{_id:1, n:1}"),
                bson(
                        "{_id:'two', at:ISODate('1960-01-02T03:04:05.678Z'), list:[{big:NumberLong('9007199254740993')}]}"),
                bson("{_id:{a:1, b:2}, whole:1.0}"),
                bson("{price:NumberDecimal('1.50'), bytes:BinData(0, 'AP8=')}")));
        sluice.create("shop", "--from", url("shop"), "--collection", "stock");
        awaitDocuments("stock", documents(stock));

        mongo.restart();
        stock.updateOne(bson("{_id:'two'}"), bson("{$set:{n:2}}"));
        stock.deleteOne(bson("{_id:1}"));
        stock.insertOne(bson("{_id:3}"));

        awaitDocuments("stock", documents(stock));
        // four copied documents, the update, the delete with its tombstone, and the insert
        assertThat(sluice.read("shop.shop.stock", 8)).hasSize(8);
    }

    @Test
    void aCopyThatIsInterruptedContinuesWithoutRepeatingADocument() {
        int count = 50_000;
        MongoCollection<BsonDocument> many = collection("shop", "many");
        many.insertMany(IntStream.range(0, count)
                .mapToObj(n -> bson(n % 2 == 0 ? "{_id:" + n + "}" : "{_id:'" + n + "'}"))
                .toList());
        sluice.createTopics("many");
        // Small batches make the copy slow enough to be interrupted.
        sluice.create(
                "many", "--from", url("shop"), "--collection=many", "topic=many", "producer.override.batch.size=500");
        String offsets = "/connect/connectors/many/offsets";
        sluice.awaiting().until(() -> sluice.node.get(offsets).body().contains("copied"));

        assertThat(sluice.node
                        .send("POST", "/connect/connectors/many/tasks/0/restart", null)
                        .status())
                .isBetween(200, 299);
        assertThat(sluice.node.get(offsets).body()).as("the copy is unfinished").contains("copied");
        many.insertOne(bson("{_id:-1}"));

        List<String> keys =
                sluice.read("many", count + 1).stream().map(ConsumerRecord::key).toList();
        assertThat(keys.stream().distinct().count()).isEqualTo(keys.size()).isEqualTo(count + 1);
    }

    @Test
    void operatorsInKeysStayDataAndRefusedRecordsGoToTheDeadLetters() {
        mongo.database("copy").runCommand(bson("{create:'orders', validator:{n:{$gt:0}}}"));

        sluice.send("orders", new String[] {
            "'a'", "{'n':1}",
            "{'$ne':null}", null,
            "{'$regularExpression':{'pattern':'.*','options':''}}", null,
            "'b'", "{'n':0}",
            "'a'", "{'$set':{'n':9}}",
            "'c'", "{'n':3}"
        });

        awaitDocuments("orders", List.of(bson("{_id:'a', n:1}"), bson("{_id:'c', n:3}")));
        assertThat(sluice.deadLetters("copy", 3))
                .satisfiesExactly(
                        line -> assertThat(line).contains("orders-0@1", "$ne"),
                        line -> assertThat(line).hasLineCount(1).contains("orders-0@3", "failed validation"),
                        line -> assertThat(line).contains("orders-0@4", "$set"));
    }

    @Test
    void aWrongPasswordIsNamedInOneLine() {
        Command.Result result = sluice.tryCreate("guess", "wrong", "--from", url("shop"), "--collection", "stock");

        assertThat(result.exitCode()).isOne();
        assertThat(result.errors()).hasLineCount(1).contains("connection.password", "refuses the login of me");
    }

    @Test
    void anUpdateOfMoreThanHalfTheLargestDocumentArrives() {
        MongoCollection<BsonDocument> large = collection("shop", "large");
        large.insertOne(bson("{_id:1}"));
        sluice.create(
                "large",
                "--from",
                url("shop"),
                "--collection=large",
                "topic=large",
                "producer.override.max.request.size=20000000",
                "producer.override.compression.type=lz4");
        sluice.read("large", 1);

        large.updateOne(bson("{_id:1}"), bson("{$set:{text:'" + "x".repeat(9_000_000) + "'}}"));

        assertThat(sluice.read("large", 2).get(1).value().length()).isGreaterThan(9_000_000);
    }

    @Test
    void everyTypeOfBsonArrivesAsAValueAndEveryIdIsDeleted() {
        MongoCollection<BsonDocument> hard = collection("shop", "hard");
        List<BsonValue> ids = bson("""
                {all: [null, true, '', 'a\\u0000\\ud83d\\ude00', -2147483648, NumberLong('-9223372036854775808'), 0.1, NaN,
                 Infinity, 1.7976931348623157e308, 4.9e-324, NumberDecimal('1E-6176'), NumberDecimal('-Infinity'),
                 NumberDecimal('9.999999999999999999999999999999999E+6144'), {$minKey: 1}, {$maxKey: 1}, {}, {a: 1},
                 {'$date': {'$numberLong': '-9223372036854775808'}}, {'$date': {'$numberLong': '9223372036854775807'}},
                 {'$date': {'$numberLong': '0'}}, BinData(0, ''), BinData(128, 'AP8='), {'$symbol': 's'}, {'$code': 'f()'},
                 UUID('a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'), Timestamp(1, 2)]}""").getArray("all");
        ids.forEach(id -> hard.insertOne(new BsonDocument("_id", id).append("v", id)));
        hard.insertOne(bson("""
                {_id: 'other', v: [{'$undefined': true}, {'$code': 'f()', '$scope': {a: 1}}, /a.c/im, [[]], 1.0, 1e22,
                 NumberDecimal('NaN'), NumberDecimal('-0.00'), {'': 1, 'a.b': 2}, {$ref: 'c', $id: 1, $db: 'd'},
                 {'$dbPointer': {'$ref': 'c', '$id': {'$oid': '65a1b2c3d4e5f60718293a4b'}}}]}""").append("w", new BsonTimestamp(-1L)));
        try (var sink = sink("hard-copy", "hard")) {
            sluice.create("hard", "--from", url("shop"), "--collection=hard", "topic=hard");
            sluice.awaiting()
                    .until(() -> documents(collection("copy", "hard")).size()
                                    + sluice.deadLetters(sink.name(), 0).size()
                            > ids.size());
            assertThat(sluice.deadLetters(sink.name(), 0)).isEmpty();
            // Unlike the documents, their texts differ if the order of fields does.
            assertThat(documents(collection("copy", "hard")))
                    .map(BsonDocument::toJson)
                    .containsExactlyElementsOf(
                            documents(hard).stream().map(BsonDocument::toJson).toList());

            hard.deleteMany(bson("{}"));

            awaitDocuments("hard", List.of());
        }
    }

    @Test
    void aTruncateEmptiesItsCollectionAndASecondTableStaysOut() {
        List<BsonDocument> rest = List.of(bson("{_id:2}"));
        String row = DocumentSink.envelope("c", "eu", "{}");
        try (var sink = sink("apart", "eu.users,us.users")) {
            sluice.send("eu.users", "1", row, null, DocumentSink.envelope("t", "eu", null), "2", row);
            awaitDocuments("users", rest);
            sink.restart();

            sluice.send("us.users", "2", DocumentSink.envelope("d", "us", null));

            sink.awaitProblem("eu.users", "us.users", "collection=");
            assertThat(documents(collection("copy", "users"))).isEqualTo(rest);
        }
    }

    @Test
    void aTruncateOfOneOfTwoMergedTablesIsAnnounced() {
        try (var sink = sink("merged", "a.users,b.users", "collection=merged")) {
            sluice.send("a.users", "1", DocumentSink.envelope("c", "a", "{}"));
            awaitDocuments("merged", List.of(bson("{_id:1}")));

            sluice.send(
                    "b.users", null, DocumentSink.envelope("t", "b", null), "2", DocumentSink.envelope("c", "b", "{}"));

            sink.acceptDifference("collection merged", "TRUNCATE", "another source");
            awaitDocuments("merged", List.of(bson("{_id:1}"), bson("{_id:2}")));
        }
    }

    @Test
    void aTruncateSparesASourceThatBeginsMeanwhile() {
        try (var sink = sink("race", "race", "collection=race")) {
            sluice.send("race", "1", DocumentSink.envelope("c", "a", "{}"));
            awaitDocuments("race", List.of(bson("{_id:1}")));
            int entered = mongo.database("admin")
                    .runCommand(bson("""
                            {configureFailPoint:'failCommand', mode:{times:1}, data:{failCommands:['delete'],
                             appName:'sluice', blockConnection:true, blockTimeMS:2000}}"""))
                    .get("count", Number.class)
                    .intValue();

            sluice.send(
                    "race", null, DocumentSink.envelope("t", "a", null), "3", DocumentSink.envelope("c", "a", "{}"));
            mongo.database("admin")
                    .runCommand(bson("{waitForFailPoint:'failCommand', timesEntered:%d, maxTimeMS:%d}"
                            .formatted(entered + 1, Patience.WITHIN.toMillis())));
            collection("copy", "race").insertOne(bson("{_id:2}"));

            awaitDocuments("race", List.of(bson("{_id:2}"), bson("{_id:3}")));
            assertThat(sink.warnings()).doesNotContain("collection race");
        }
    }

    @Test
    void aRenamedColumnIsAnnouncedAndAWiderOneWaits() {
        mongo.database("copy")
                .runCommand(bson("{create:'altered', validator:{$jsonSchema:{properties:{w:{bsonType:'int'}}}}}"));
        try (var sink = sink("altered", "altered")) {
            sluice.send("altered", "1", DocumentSink.envelope("c", "eu", "{'n':[1],'v':1}"));
            awaitDocuments("altered", List.of(bson("{_id:1, n:[1], v:1}")));
            sink.restart();

            sluice.send("altered", "1", DocumentSink.envelope("u", "eu", "{'n':'__debezium_unavailable_value','w':1}"));
            sink.acceptDifference("documents in altered", "columns v, w");
            awaitDocuments("altered", List.of(bson("{_id:1, n:[1], w:1}")));
            sluice.send("altered", "2", DocumentSink.envelope("c", "eu", "{'n':2,'w':3000000000}"));

            sink.awaitProblem("collection altered", "bsonType");
        }
    }

    @Test
    void aColumnWithAReservedNameWaits() {
        try (var sink = sink("reserved", "reserved")) {
            sluice.send("reserved", "1", DocumentSink.envelope("c", "eu", "{'$n':2}"));

            sink.awaitProblem("collection reserved", "column $n");
        }
    }

    @Test
    void aRedeliveryKeepsTheNewerDocumentOfAnotherTopic() {
        mongo.database("copy").runCommand(bson("{create:'both', validator:{n:{$gt:0}}}"));
        try (var sink = sink("both", "early,late", "collection=both")) {
            sluice.send("early", "1", "{'n':0}");
            sluice.deadLetters(sink.name(), 1);
            sluice.send("late", "1", "{'n':1}");
            awaitDocuments("both", List.of(bson("{_id:1, n:1}")));
            mongo.database("copy").runCommand(bson("{collMod:'both', validator:{}}"));

            Command.Result result = sluice.node.sluice("connect", "redeliver", sink.name());

            assertThat(result.exitCode()).as("%s", result).isOne();
            assertThat(sluice.deadLetters(sink.name(), 1)).last().asString().contains("a newer row");
            assertThat(documents(collection("copy", "both"))).containsExactly(bson("{_id:1, n:1}"));
        }
    }

    @Test
    void aRedeliveryDoubtsTextsOnlyUnderACollation() {
        mongo.database("copy").runCommand(bson("{create:'lax', validator:{n:1}, collation:{locale:'en', strength:1}}"));
        mongo.database("copy").runCommand(bson("{create:'exact', validator:{n:1}}"));
        try (var sink = sink("towns", "lax,exact")) {
            for (String name : List.of("lax", "exact")) {
                sluice.send(name, "'ø'", "{'n':0}", "'o'", "{'n':1}");
                awaitDocuments(name, List.of(bson("{_id:'o', n:1}")));
                mongo.database("copy").runCommand(bson("{collMod:'" + name + "', validator:{}}"));
            }

            Command.Result result = sluice.run("connect", "redeliver", sink.name());

            assertThat(documents(collection("copy", "exact"))).as("%s", result).hasSize(2);
            assertThat(sluice.deadLetters(sink.name(), 1))
                    .singleElement()
                    .asString()
                    .contains("lax-0@0", "spelling");
        }
    }

    @Test
    void aRowWithoutKeyAndEnvelopeWaits() {
        String[] debeziumsHeader = {
            "transforms=a",
            "transforms.a.type=org.apache.kafka.connect.transforms.InsertHeader",
            "transforms.a.header=__debezium.context.connectorName",
            "transforms.a.value.literal=mysql"
        };
        try (var sink = sink("bag", "bag", debeziumsHeader)) {
            sluice.send("bag", null, "{'n':1}");

            sink.acceptDifference("bag takes each update");
        }
    }

    @Test
    void recordsWaitForEachProblemOfTheirCollectionAndARefusedOneIsDeliveredAgain() {
        String[][] problems = {
            {"viewOn:'other'", "view"},
            {"timeseries:{timeField:'at'}", "series"},
            {"validator:{$jsonSchema:{additionalProperties:false, properties:{_id:{}}}}", "additionalProperties"}
        };
        mongo.database("copy").runCommand(bson("{create:'db.odd', " + problems[0][0] + "}"));
        try (var sink = sink("odd", "db.odd", "collection=${topic}")) {
            sluice.send("db.odd", "1", "{'n':1}", "2", "{'n':0}");
            for (int i = 0; i < problems.length; i++) {
                sink.awaitProblem("collection db.odd", problems[i][1]);
                collection("copy", "db.odd").drop();
                String next = i + 1 < problems.length ? problems[i + 1][0] : "validator:{n:{$gt:0}}";
                mongo.database("copy").runCommand(bson("{create:'db.odd', " + next + "}"));
                sink.restart();
            }
            sink.awaitRunning();
            assertThat(sluice.deadLetters("odd", 1)).singleElement().asString().contains("db.odd-0@1");

            mongo.database("copy").runCommand(bson("{collMod:'db.odd', validator:{}}"));
            sink.redeliver();

            awaitDocuments("db.odd", List.of(bson("{_id:1, n:1}"), bson("{_id:2, n:0}")));
        }
    }

    private static DocumentSink sink(String name, String topics, String... settings) {
        sluice.createTopics(topics.split(",", -1));
        return DocumentSink.create(
                sluice, name, DocumentSink.MONGODB, "mongodb://127.0.0.1:" + mongo.port() + "/copy", topics, settings);
    }

    private static void awaitDocuments(String collection, List<BsonDocument> expected) {
        sluice.awaiting()
                .untilAsserted(() ->
                        assertThat(documents(collection("copy", collection))).isEqualTo(expected));
    }

    private static List<BsonDocument> documents(MongoCollection<BsonDocument> collection) {
        return collection.find().sort(bson("{_id:1}")).into(new ArrayList<>());
    }

    private static MongoCollection<BsonDocument> collection(String database, String name) {
        return mongo.database(database).getCollection(name, BsonDocument.class);
    }

    private static String url(String database) {
        return "mongodb://me@127.0.0.1:" + mongo.port() + "/" + database + "?authSource=admin";
    }

    private static BsonDocument bson(String json) {
        return BsonDocument.parse(json);
    }
}
