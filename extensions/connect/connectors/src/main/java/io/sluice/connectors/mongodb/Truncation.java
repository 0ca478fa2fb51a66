/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import java.util.ArrayList;
import java.util.function.BooleanSupplier;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/**
 * Empties a collection that another source may begin to write at any moment. A source is noted before its first
 * document, so ids that were read before a look at the notes belong to the sources that this look shows.
 */
final class Truncation {
    private static final int PAGE_BYTES = 256 << 10;

    private Truncation() {}

    /** Returns false if it has stopped for another source. */
    static boolean run(MongoCollection<RawBsonDocument> collection, BooleanSupplier isOnlySource) {
        try (MongoCursor<RawBsonDocument> documents =
                collection.find().projection(Projections.include(Write.ID)).cursor()) {
            while (documents.hasNext()) {
                var ids = new ArrayList<BsonValue>();
                for (int bytes = 0; bytes < PAGE_BYTES && documents.hasNext(); ) {
                    RawBsonDocument document = documents.next();
                    ids.add(document.get(Write.ID));
                    bytes += document.getByteBuffer().remaining();
                }
                if (!isOnlySource.getAsBoolean()) {
                    return false;
                }
                collection.deleteMany(Filters.in(Write.ID, ids));
            }
        }
        return true;
    }
}
