/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import static java.util.stream.Collectors.groupingBy;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoException;
import com.mongodb.ReadPreference;
import com.mongodb.bulk.BulkWriteError;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import io.sluice.connectors.Batch;
import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.TopicIds;
import io.sluice.connectors.document.DocumentSinkTask;
import io.sluice.connectors.document.LargeValues;
import io.sluice.connectors.document.NoteStore;
import io.sluice.connectors.redelivery.Row;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/** Writes each poll in order. Every write names its {@code _id}, so a retry ends with the same documents. */
public final class MongoSinkTask extends DocumentSinkTask {
    /**
     * The errors for which the document is to blame: a bad value, type or depth, a bad name or id, the validator,
     * parallel arrays, the size, a duplicate in a unique index, and what an index cannot take.
     */
    private static final Set<Integer> REFUSED = Set.of(
            2, 14, 15, 52, 53, 54, 55, 56, 57, 66, 121, 171, 10334, 11000, 16755, 16766, 17262, 17280, 17419, 17420);

    private static final Pattern OTHER_TYPE = Pattern.compile("\"consideredType\": \"(?!null)");
    private static final String TOPIC = "${topic}";

    private final Map<String, String> collections = new HashMap<>();
    private final Map<String, Boolean> collated = new HashMap<>();
    private Settings settings;
    private Mongo mongo;
    private boolean merges;
    private boolean truncates;

    @Override
    protected ConfigDef definition() {
        return MongoSinkConnector.definition();
    }

    @Override
    protected NoteStore connect(Settings settings) {
        this.settings = settings;
        merges = !settings.text(Mongo.COLLECTION).isEmpty()
                && !settings.text(Mongo.COLLECTION).contains(TOPIC);
        truncates = Objects.requireNonNullElse(
                settings.getBoolean(MongoSinkConnector.TRUNCATE),
                settings.rules().truncatesByDefault());
        mongo = Mongo.open(settings);
        return new NoteCollection(mongo);
    }

    @Override
    protected void write(Collection<SinkRecord> records) {
        Batch batch = batch(records);
        var large = new LargeValues(this::documentOf, this::stored);
        batch.convert(change -> plan(change, large)).stream()
                .collect(groupingBy(write -> collection(write.record())))
                .forEach((collection, writes) -> write(collection, writes, batch));
        batch.reportRefusals();
    }

    @Override
    protected Row documentOf(Change change) {
        if (change.isTruncate()) {
            return new Row(collection(change.record()), null, null);
        }
        BsonValue id = Write.id(withExactKey(change));
        return new Row(collection(change.record()), new BsonDocument(Write.ID, id).toJson(), null, List.of(id));
    }

    @Override
    protected List<String> foldKeys(List<Row> rows) {
        return rows.stream()
                .map(row -> Ids.fold(
                        (BsonValue) row.keyParts().get(0),
                        collated.computeIfAbsent(row.table(), this::mayHaveCollation)))
                .toList();
    }

    @Override
    public void stop() {
        if (mongo != null) {
            mongo.close();
        }
    }

    private String collection(SinkRecord record) {
        return collections.computeIfAbsent(record.topic(), topic -> {
            String name = nameFor(topic);
            if (name.isEmpty() || name.equals(NoteStore.NAME)) {
                throw new TableProblem(
                        "The topic " + topic + " cannot go to a collection \"" + name + "\". Set \"collection\"");
            }
            return name;
        });
    }

    private String nameFor(String topic) {
        return settings.nameOrEndOfTopic(Mongo.COLLECTION, topic).replace(TOPIC, topic);
    }

    private MongoCollection<RawBsonDocument> documents(String collection) {
        return mongo.database()
                .getCollection(collection, RawBsonDocument.class)
                .withReadPreference(ReadPreference.primary());
    }

    private boolean mayHaveCollation(String collection) {
        try {
            var filter = Filters.and(Filters.eq("name", collection), Filters.exists("options.collation"));
            return mongo.database().listCollections().filter(filter).first() != null;
        } catch (MongoException e) {
            if (e.getCode() == Mongo.UNAUTHORIZED) {
                return true;
            }
            throw failure(collection, e);
        }
    }

    private Map<?, ?> stored(Change change) {
        String collection = collection(change.record());
        try {
            BsonDocument found = documents(collection)
                    .find(Write.filter(change, Write.id(withExactKey(change))), BsonDocument.class)
                    .first();
            return found == null ? Map.of() : found;
        } catch (MongoException e) {
            if (e.getCode() == Mongo.UNAUTHORIZED) {
                return Map.of();
            }
            throw failure(collection, e);
        }
    }

    private Write plan(Change change, LargeValues large) {
        String collection = collection(change.record());
        SourceTable source = SourceTable.of(change);
        notes().claim(source, collection, merges, "Give each its own collection, as with collection=${topic}");
        if (change.isTruncate()) {
            return new Write(change.record(), null);
        }
        if (change.row() != null && change.record().valueSchema() != null) {
            change.row().forEach((field, value) -> {
                if (Documents.losesPrecision(value)) {
                    notes().differ("The field " + field + " of the collection " + collection
                            + " loses microseconds, which"
                            + " MongoDB's dates lack. Send the times as text");
                }
            });
        }
        try {
            Change whole = large.complete(change);
            Write write = Write.of(withExactKey(whole));
            columns().see(source, collection, whole);
            if (whole.key() == null && !whole.row().containsKey(Write.ID)) {
                notes().checkPosition(whole.record(), collection);
                warnOfHiddenUpdates(source, collection, whole);
            }
            return write;
        } catch (Refusal e) {
            waitForSource("collection " + collection, change, name -> name.startsWith("$"));
            throw new Refusal("collection " + collection + ": " + e.getMessage());
        }
    }

    /** Two keys within a millisecond would be one id. A stored connector must still find the ids that it has written. */
    private Change withExactKey(Change change) {
        return !settings.rules().hasExactIds() || !Documents.losesPrecision(change.key())
                ? change
                : new Change(
                        change.record(),
                        Documents.exact(change.key()),
                        change.row(),
                        change.origin(),
                        change.update(),
                        change.unavailable());
    }

    private void truncate(String collection, SinkRecord record, Batch batch) {
        SourceTable source = SourceTable.of(Change.of(record));
        String obstacle;
        if (!truncates) {
            obstacle = "truncate.enabled is not true";
        } else if (!new TopicIds(settings).hasOnePartition(source.topic())) {
            obstacle = "partitions have no common order";
        } else if ((!settings.rules().knowsAllSources() && mayHaveOtherTopic(source, collection))
                || !Truncation.run(documents(collection), () -> notes().isOnlySource(source, collection))) {
            obstacle = "it may also have documents of another source";
        } else {
            return;
        }
        try {
            notes().keepRows(record, source, "collection " + collection, obstacle);
        } catch (Refusal e) {
            batch.refuse(record, e.getMessage());
        }
    }

    /** An earlier build has left no notes of what it wrote, so only the settings can tell. */
    private boolean mayHaveOtherTopic(SourceTable source, String collection) {
        String topics = Objects.toString(settings.originals().get("topics"), "");
        boolean routes = settings.originals().containsKey("transforms");
        return topics.isBlank()
                || Stream.of(topics.split(",", -1))
                        .map(String::strip)
                        .filter(topic -> !topic.equals(source.topic()))
                        .anyMatch(topic -> routes || nameFor(topic).equals(collection));
    }

    private void write(String collection, List<Write> writes, Batch batch) {
        try {
            for (int done = 0; done < writes.size(); ) {
                if (writes.get(done).model() == null) {
                    truncate(collection, writes.get(done++).record(), batch);
                } else {
                    done += writeUntilRefused(collection, writes.subList(done, writes.size()), batch);
                }
            }
        } catch (MongoException e) {
            throw failure(collection, e);
        }
    }

    private ConnectException failure(String collection, MongoException e) {
        ConnectException failure = mongo.failure(e);
        return failure instanceof RetriableException ? failure : problem(collection, failure.getMessage());
    }

    /** An ordered bulk write ends at its first error, or before a TRUNCATE. Returns how many writes are settled. */
    private int writeUntilRefused(String collection, List<Write> writes, Batch batch) {
        try {
            var models = writes.stream()
                    .map(Write::model)
                    .takeWhile(Objects::nonNull)
                    .toList();
            documents(collection).bulkWrite(models);
            return models.size();
        } catch (MongoBulkWriteException e) {
            if (e.getWriteConcernError() != null) {
                throw new RetriableException("MongoDB did not confirm a write: "
                        + e.getWriteConcernError().getMessage());
            }
            BulkWriteError error = e.getWriteErrors().get(0);
            if (!REFUSED.contains(error.getCode())) {
                throw problem(collection, error.getMessage());
            }
            SinkRecord record = writes.get(error.getIndex()).record();
            waitForValidator("collection " + collection, error, record);
            batch.refuse(record, "collection " + collection + ": " + error.getMessage());
            return error.getIndex() + 1;
        }
    }

    /** After a table has gained, lost or changed a column, a validator that lists the fields refuses all of its rows. */
    private void waitForValidator(String target, BulkWriteError error, SinkRecord record) {
        BsonDocument details = error.getDetails().getDocument("details", new BsonDocument());
        for (BsonValue broken : details.getArray("schemaRulesNotSatisfied", new BsonArray())) {
            BsonDocument rule = broken.asDocument();
            String reason = "its validator reports " + rule.toJson();
            if (rule.containsKey("additionalProperties")
                    || (rule.containsKey("missingProperties") && SourceTable.isRelational(Change.of(record)))) {
                waitForMismatch(target, record, reason);
            } else if (OTHER_TYPE.matcher(reason).find()) {
                // The rule quotes values, and more users may see a task's state than its records.
                List<String> fields = rule.getArray("propertiesNotSatisfied", new BsonArray()).stream()
                        .map(field ->
                                field.asDocument().getString("propertyName").getValue())
                        .toList();
                waitForColumn(target, Change.of(record), "its validator demands another bsonType in " + fields);
            }
        }
    }

    private static TableProblem problem(String collection, String reason) {
        return new TableProblem("The sink waits until it can write the collection " + collection + ": " + reason);
    }
}
