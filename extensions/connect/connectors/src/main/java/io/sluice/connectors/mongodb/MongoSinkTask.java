/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import static java.util.stream.Collectors.groupingBy;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoException;
import com.mongodb.bulk.BulkWriteError;
import io.sluice.connectors.Batch;
import io.sluice.connectors.BatchSinkTask;
import io.sluice.connectors.Messages;
import io.sluice.connectors.Settings;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.bson.RawBsonDocument;

/** Writes each poll in order. Every write names its {@code _id}, so a retry ends with the same documents. */
public final class MongoSinkTask extends BatchSinkTask {
    /**
     * The errors for which the document is to blame: a bad value, type or depth, a bad name or id, the validator,
     * parallel arrays, the size, a duplicate in a unique index, and what an index cannot take.
     */
    private static final Set<Integer> REFUSED = Set.of(
            2, 14, 15, 52, 53, 54, 55, 56, 57, 61, 66, 121, 171, 10334, 11000, 16755, 16766, 17262, 17280, 17419,
            17420);

    private Settings settings;
    private Mongo mongo;

    @Override
    protected ConfigDef definition() {
        return MongoSinkConnector.definition();
    }

    @Override
    protected void start(Settings settings) {
        this.settings = settings;
        mongo = Mongo.open(settings);
    }

    @Override
    protected void write(Collection<SinkRecord> records) {
        Batch batch = batch(records);
        try {
            batch.convert(Write::of).stream()
                    .collect(groupingBy(write -> settings.nameOrEndOfTopic(
                            Mongo.COLLECTION, write.record().topic())))
                    .forEach((collection, writes) -> write(collection, writes, batch));
        } catch (MongoException e) {
            throw mongo.failure(e);
        }
        batch.reportRefusals();
    }

    @Override
    public void stop() {
        if (mongo != null) {
            mongo.close();
        }
    }

    /** An ordered bulk write ends at its first error, so the rest follows in another one. */
    private void write(String collection, List<Write> writes, Batch batch) {
        List<Write> rest = writes;
        while (!rest.isEmpty()) {
            try {
                mongo.database()
                        .getCollection(collection, RawBsonDocument.class)
                        .bulkWrite(rest.stream().map(Write::model).toList());
                return;
            } catch (MongoBulkWriteException e) {
                BulkWriteError error = refusal(e);
                batch.refuse(rest.get(error.getIndex()).record(), error.getMessage());
                rest = rest.subList(error.getIndex() + 1, rest.size());
            }
        }
    }

    private static BulkWriteError refusal(MongoBulkWriteException e) {
        if (e.getWriteConcernError() != null) {
            throw new RetriableException("MongoDB did not confirm a write: "
                    + e.getWriteConcernError().getMessage());
        }
        BulkWriteError error = e.getWriteErrors().get(0);
        if (!REFUSED.contains(error.getCode())) {
            throw new ConnectException("MongoDB failed: " + Messages.oneLine(error.getMessage()));
        }
        return error;
    }
}
