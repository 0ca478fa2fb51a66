/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.FindIterable;
import com.mongodb.client.MongoChangeStreamCursor;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.changestream.ChangeStreamDocument;
import com.mongodb.client.model.changestream.FullDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.errors.ConnectException;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/**
 * Takes a resume token, copies the collection in the order of its ids, and then follows the change stream from that
 * token. A document that changes during the copy appears in both, and the change comes last.
 */
final class CollectionReader implements AutoCloseable {
    /** One read ends at either limit, so that memory does not depend on the collection. */
    private static final int MAX_EVENTS = 2_000;

    private static final int MAX_BYTES = 4 << 20;

    /** Connect can stop or pause a task only between two reads. */
    private static final int MAX_WAIT_MS = 500;

    private static final int HISTORY_LOST = 286;
    private static final String START_OVER = ". Reset the connector's offsets to copy the collection again";
    private static final BsonDocument BY_ID = new BsonDocument(Write.ID, new BsonInt32(1));

    /** The operation is Debezium's letter for it. A delete has no document. */
    record Event(String operation, BsonValue id, RawBsonDocument document, Position position) {}

    private final Mongo mongo;
    private final MongoCollection<RawBsonDocument> collection;

    /** After the last event that was returned. Null before the first token. */
    private Position position;

    private ClientSession session;
    private MongoCursor<RawBsonDocument> copy;
    private MongoChangeStreamCursor<ChangeStreamDocument<RawBsonDocument>> stream;

    CollectionReader(Mongo mongo, String collection, Position position) {
        this.mongo = mongo;
        this.collection = mongo.database()
                .getCollection(collection, RawBsonDocument.class)
                .withReadConcern(ReadConcern.MAJORITY);
        this.position = position;
    }

    /** After a failure, the next call continues behind the last event that was returned. */
    List<Event> read() {
        try {
            if (position == null) {
                position = new Position(currentToken(), true, null);
            }
            return position.copying() ? readCopy() : readStream();
        } catch (MongoException e) {
            close();
            if (e.getCode() == HISTORY_LOST) {
                throw new ConnectException("MongoDB's oplog no longer reaches back to the offset" + START_OVER);
            }
            throw e;
        }
    }

    @Override
    public void close() {
        if (copy != null) {
            copy.close();
            copy = null;
        }
        if (stream != null) {
            stream.close();
            stream = null;
        }
        if (session != null) {
            session.close();
            session = null;
        }
    }

    private BsonDocument currentToken() {
        try (var cursor =
                collection.watch().maxAwaitTime(1, TimeUnit.MILLISECONDS).cursor()) {
            // The driver knows a token only after a read. If that finds a change, the copy will contain it.
            cursor.tryNext();
            return cursor.getResumeToken();
        }
    }

    private List<Event> readCopy() {
        if (copy == null) {
            openCopy();
        }
        var events = new ArrayList<Event>();
        Position reached = position;
        int bytes = 0;
        while (events.size() < MAX_EVENTS && bytes < MAX_BYTES && copy.hasNext()) {
            RawBsonDocument document = copy.next();
            var id = new BsonDocument(Write.ID, document.get(Write.ID));
            if (!id.equals(position.lastCopied())) {
                reached = new Position(position.token(), copy.hasNext(), id);
                events.add(new Event("r", id.get(Write.ID), document, reached));
                bytes += document.getByteBuffer().remaining();
            }
        }
        if (!copy.hasNext()) {
            close();
            reached = Position.inStream(position.token());
        }
        position = reached;
        return events;
    }

    private void openCopy() {
        // A majority may not yet have all that precedes the token. A causally consistent session waits for it.
        session = mongo.client().startSession();
        mongo.database().runCommand(session, new BsonDocument("ping", new BsonInt32(1)));
        session.advanceOperationTime(session.getClusterTime().getTimestamp("clusterTime"));
        FindIterable<RawBsonDocument> find =
                collection.find(session).sort(BY_ID).hint(BY_ID).batchSize(MAX_EVENTS);
        // "$gt" would find only the ids of the same type. "min" is a position in the index, and includes it.
        copy = (position.lastCopied() == null ? find : find.min(position.lastCopied())).cursor();
    }

    private List<Event> readStream() {
        if (stream == null) {
            stream = collection
                    // With the changed fields beside the document, an event could exceed the limit of 16 MB.
                    .watch(List.of(Aggregates.project(Projections.exclude("updateDescription"))))
                    .resumeAfter(position.token())
                    .fullDocument(FullDocument.UPDATE_LOOKUP)
                    .batchSize(MAX_EVENTS)
                    .maxAwaitTime(MAX_WAIT_MS, TimeUnit.MILLISECONDS)
                    .cursor();
        }
        var events = new ArrayList<Event>();
        int bytes = 0;
        ChangeStreamDocument<RawBsonDocument> change = stream.tryNext();
        while (change != null) {
            if (change.getDocumentKey() == null) {
                return endOfCollection(change, events);
            }
            RawBsonDocument document = change.getFullDocument();
            String operation = operation(change);
            // An update finds no document if it was deleted since. That delete follows.
            if (document != null || operation.equals("d")) {
                BsonValue id = change.getDocumentKey().get(Write.ID);
                events.add(new Event(operation, id, document, Position.inStream(change.getResumeToken())));
                bytes += document == null ? 0 : document.getByteBuffer().remaining();
            }
            change = bytes < MAX_BYTES && stream.available() > 0 ? stream.tryNext() : null;
        }
        if (stream.getResumeToken() != null) {
            position = Position.inStream(stream.getResumeToken());
        }
        return events;
    }

    /** Delivers what came before, and fails when it meets the event again. */
    private List<Event> endOfCollection(ChangeStreamDocument<?> change, List<Event> events) {
        close();
        if (events.isEmpty()) {
            throw new ConnectException("The changes of " + collection.getNamespace() + " have ended with a "
                    + change.getOperationTypeString() + START_OVER);
        }
        position = events.get(events.size() - 1).position();
        return events;
    }

    private static String operation(ChangeStreamDocument<?> change) {
        return switch (change.getOperationTypeString()) {
            case "insert" -> "c";
            case "delete" -> "d";
            default -> "u";
        };
    }
}
