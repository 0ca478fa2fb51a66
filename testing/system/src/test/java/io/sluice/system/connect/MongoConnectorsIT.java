/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import io.sluice.system.clients.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.bson.BsonDocument;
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

    private static void awaitDocuments(String collection, List<BsonDocument> expected) {
        sluice.awaiting().untilAsserted(() -> assertThat(documents(collection("copy", collection)))
                .isEqualTo(expected));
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
