/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import static java.util.stream.Collectors.groupingBy;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoException;
import com.mongodb.bulk.BulkWriteError;
import com.mongodb.client.model.DeleteManyModel;
import io.sluice.connectors.Batch;
import io.sluice.connectors.Change;
import io.sluice.connectors.ForeignSettings;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.TopicIds;
import io.sluice.connectors.document.DocumentSinkTask;
import io.sluice.connectors.document.NoteStore;
import io.sluice.connectors.redelivery.Row;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

    private static final String TOPIC = "${topic}";

    private final Map<String, String> collections = new HashMap<>();
    private Settings settings;
    private Mongo mongo;
    private boolean legacy;
    private boolean merges;
    private boolean truncates;

    @Override
    protected ConfigDef definition() {
        return MongoSinkConnector.definition();
    }

    @Override
    protected NoteStore connect(Settings settings) {
        this.settings = settings;
        legacy = new ForeignSettings(settings).isLegacy();
        merges = !settings.text(Mongo.COLLECTION).isEmpty()
                && !settings.text(Mongo.COLLECTION).contains(TOPIC);
        truncates = Objects.requireNonNullElse(settings.getBoolean(MongoSinkConnector.TRUNCATE), !legacy);
        mongo = Mongo.open(settings);
        return new NoteCollection(mongo);
    }

    @Override
    protected void write(Collection<SinkRecord> records) {
        Batch batch = batch(records);
        batch.convert(this::plan).stream()
                .collect(groupingBy(write -> collection(write.record())))
                .forEach((collection, writes) -> write(collection, writes, batch));
        batch.reportRefusals();
    }

    @Override
    protected Row rowOf(Change change) {
        String id = change.isTruncate() ? null : new BsonDocument(Write.ID, Write.id(withExactKey(change))).toJson();
        return new Row(collection(change.record()), id, null);
    }

    @Override
    public void stop() {
        if (mongo != null) {
            mongo.close();
        }
    }

    private String collection(SinkRecord record) {
        return collections.computeIfAbsent(record.topic(), topic -> {
            String name = settings.nameOrEndOfTopic(Mongo.COLLECTION, topic).replace(TOPIC, topic);
            if (name.isEmpty() || name.equals(NoteStore.NAME)) {
                throw new TableProblem(
                        "The topic " + topic + " cannot go to a collection \"" + name + "\". Set \"collection\"");
            }
            return name;
        });
    }

    private Write plan(Change change) {
        String collection = collection(change.record());
        SourceTable source = SourceTable.of(change);
        notes().claim(source, collection, merges, "Give each its own collection, as with collection=${topic}");
        if (change.isTruncate()) {
            return truncate(source, collection, change);
        }
        if (change.row() != null && change.record().valueSchema() != null) {
            change.row().forEach((field, value) -> {
                if (Documents.losesPrecision(value)) {
                    notes().warn("The field " + field + " of the collection " + collection
                            + " loses microseconds, which"
                            + " MongoDB's dates lack. Accept this, or send the times as text");
                }
            });
        }
        try {
            return Write.of(withExactKey(change));
        } catch (Refusal e) {
            throw new Refusal("collection " + collection + ": " + e.getMessage());
        }
    }

    /** Two keys within a millisecond would be one id. A stored connector must still find the ids that it has written. */
    private Change withExactKey(Change change) {
        return legacy || !Documents.losesPrecision(change.key())
                ? change
                : new Change(
                        change.record(),
                        Documents.exact(change.key()),
                        change.row(),
                        change.origin(),
                        change.update(),
                        change.unavailable());
    }

    private Write truncate(SourceTable source, String collection, Change change) {
        String obstacle;
        if (!truncates) {
            obstacle = "truncate.enabled is false";
        } else if (!notes().isOnlySource(source, collection)) {
            obstacle = "it may also have documents of another source";
        } else if (!new TopicIds(settings).hasOnePartition(source.topic())) {
            obstacle = "partitions have no common order";
        } else {
            return new Write(change.record(), new DeleteManyModel<>(new BsonDocument()));
        }
        notes().keepRows(source, "collection " + collection, obstacle);
        return null;
    }

    private void write(String collection, List<Write> writes, Batch batch) {
        try {
            for (int done = 0; done < writes.size(); ) {
                done += writeUntilRefused(collection, writes.subList(done, writes.size()), batch);
            }
        } catch (MongoException e) {
            ConnectException failure = mongo.failure(e);
            throw failure instanceof RetriableException ? failure : problem(collection, failure.getMessage());
        }
    }

    /** An ordered bulk write ends at its first error. Returns the number of writes that are settled. */
    private int writeUntilRefused(String collection, List<Write> writes, Batch batch) {
        try {
            mongo.database()
                    .getCollection(collection, RawBsonDocument.class)
                    .bulkWrite(writes.stream().map(Write::model).toList());
            return writes.size();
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
            mismatch(error, record).ifPresent(reason -> waitForMismatch("collection " + collection, record, reason));
            batch.refuse(record, "collection " + collection + ": " + error.getMessage());
            return error.getIndex() + 1;
        }
    }

    /** After a table has gained or lost a column, a validator that lists the fields refuses all of its rows. */
    private static Optional<String> mismatch(BulkWriteError error, SinkRecord record) {
        BsonDocument details = error.getDetails().getDocument("details", new BsonDocument());
        for (BsonValue broken : details.getArray("schemaRulesNotSatisfied", new BsonArray())) {
            BsonDocument rule = broken.asDocument();
            if (rule.containsKey("additionalProperties")
                    || (rule.containsKey("missingProperties") && SourceTable.isRelational(Change.of(record)))) {
                return Optional.of("its validator reports " + rule.toJson());
            }
        }
        return Optional.empty();
    }

    private static TableProblem problem(String collection, String reason) {
        return new TableProblem("The sink waits until it can write the collection " + collection + ": " + reason);
    }
}
