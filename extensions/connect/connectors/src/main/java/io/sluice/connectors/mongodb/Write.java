/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import com.mongodb.client.model.DeleteOneModel;
import com.mongodb.client.model.ReplaceOneModel;
import com.mongodb.client.model.ReplaceOptions;
import com.mongodb.client.model.WriteModel;
import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import java.util.Collection;
import org.apache.kafka.connect.sink.SinkRecord;
import org.bson.BSONException;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/** The replacement or the deletion of one document. */
record Write(SinkRecord record, WriteModel<RawBsonDocument> model) {
    static final String ID = "_id";

    private static final int MAX_DOCUMENT_BYTES = 16 << 20;

    /** MongoDB documents 100 levels, and stores up to 180. */
    private static final int MAX_DEPTH = 180;

    static Write of(Change change) {
        BsonValue key = change.id() == null ? null : Documents.toBson(change.id());
        if (change.isDelete()) {
            return new Write(change.record(), new DeleteOneModel<>(filter(change, key)));
        }
        change.requireWholeRow();
        BsonDocument fields = Documents.toDocument(change.row());
        BsonValue own = fields.remove(ID);
        if (key != null && own != null && !key.equals(own)) {
            throw new Refusal("its key differs from the field _id of its value");
        }
        BsonValue id = key != null ? key : own != null ? own : new BsonString(Change.position(change.record()));
        refuseOperators(fields, "value");
        var document = new BsonDocument(ID, id);
        document.putAll(fields);
        var options = new ReplaceOptions().upsert(true);
        return new Write(change.record(), new ReplaceOneModel<>(filter(change, id), encode(document), options));
    }

    /** Under {@code $eq} every value is a literal, also a regular expression. */
    private static BsonDocument filter(Change change, BsonValue id) {
        if (id == null) {
            throw new Refusal("the key of a delete is null");
        } else if (id.isDocument()) {
            refuseOperators(id.asDocument(), change.key() == null ? "_id" : "key");
        }
        return encode(new BsonDocument(ID, new BsonDocument("$eq", id)));
    }

    private static void refuseOperators(BsonDocument document, String what) {
        for (String name : document.keySet()) {
            if (name.startsWith("$")) {
                throw new Refusal("its " + what + " has the field \"" + name + "\", and MongoDB allows no $ there");
            }
        }
    }

    private static int depth(BsonValue value) {
        Collection<BsonValue> parts =
                value.isDocument() ? value.asDocument().values() : value.isArray() ? value.asArray() : null;
        return parts == null
                ? 0
                : 1 + parts.stream().mapToInt(Write::depth).max().orElse(0);
    }

    /** Inside a bulk write, these errors would fail all documents at once. */
    private static RawBsonDocument encode(BsonDocument document) {
        if (depth(document) > MAX_DEPTH) {
            throw new Refusal("it is nested deeper than MongoDB's limit of " + MAX_DEPTH + " levels");
        }
        RawBsonDocument raw;
        try {
            raw = new RawBsonDocument(document, new BsonDocumentCodec());
        } catch (BSONException e) {
            throw new Refusal("it cannot be written as BSON: " + e.getMessage());
        }
        if (raw.getByteBuffer().remaining() > MAX_DOCUMENT_BYTES) {
            throw new Refusal("it is larger than MongoDB's limit of 16 MB");
        }
        return raw;
    }
}
