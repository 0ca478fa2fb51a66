/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import com.mongodb.MongoException;
import io.sluice.connectors.Retries;
import io.sluice.connectors.Settings;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.bson.BsonDocument;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the events of a collection in Debezium's envelope, so that every sink here understands them. */
public final class MongoSourceTask extends SourceTask {
    private static final Logger LOG = LoggerFactory.getLogger(MongoSourceTask.class);

    private final CountDownLatch stopped = new CountDownLatch(1);
    private Mongo mongo;
    private CollectionReader reader;
    private Retries retries;
    private String topic;
    private Map<String, String> partition;
    private Map<String, String> source;

    @Override
    public String version() {
        return Settings.version();
    }

    @Override
    public void start(Map<String, String> values) {
        var settings = new Settings(MongoSourceConnector.definition(), values);
        retries = new Retries(settings.getLong(Settings.RETRY_TIMEOUT), InstantSource.system());
        mongo = Mongo.open(settings);
        String database = mongo.database().getName();
        String collection = settings.text(Mongo.COLLECTION);
        topic = settings.text(MongoSourceConnector.TOPIC);
        if (topic.isEmpty()) {
            topic = String.join(".", settings.connectorName(), database, collection)
                    .replaceAll("[^\\w.-]", "_");
        }
        // Connect finds an offset by the text of its partition, so the order of these must never change.
        partition = new LinkedHashMap<>();
        partition.put("database", database);
        partition.put("collection", collection);
        source = Map.of("connector", "mongodb", "db", database, "collection", collection);
        reader = new CollectionReader(
                mongo, collection, Position.of(context.offsetStorageReader().offset(partition)));
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
        var records = new ArrayList<SourceRecord>();
        try {
            reader.read().forEach(event -> add(event, records));
            retries.succeeded();
        } catch (MongoException e) {
            ConnectException failure = mongo.failure(e);
            if (!(failure instanceof RetriableException)) {
                throw failure;
            }
            long delayMs = retries.failed(failure.getMessage());
            LOG.warn("{}. Trying again in {} ms", failure.getMessage(), delayMs);
            var unused = stopped.await(delayMs, TimeUnit.MILLISECONDS);
        }
        return records.isEmpty() ? null : records;
    }

    @Override
    public void stop() {
        stopped.countDown();
        if (reader != null) {
            reader.close();
        }
        if (mongo != null) {
            mongo.close();
        }
    }

    private void add(CollectionReader.Event event, List<SourceRecord> records) {
        Object key = Documents.toValue(new BsonDocument(Write.ID, event.id()));
        var envelope = new LinkedHashMap<String, Object>();
        envelope.put("op", event.operation());
        envelope.put("after", event.document() == null ? null : Documents.toValue(event.document()));
        envelope.put("source", source);
        Map<String, String> offset = event.position().offset();
        records.add(new SourceRecord(partition, offset, topic, null, key, null, envelope));
        if (event.document() == null) {
            records.add(new SourceRecord(partition, offset, topic, null, key, null, null));
        }
    }
}
