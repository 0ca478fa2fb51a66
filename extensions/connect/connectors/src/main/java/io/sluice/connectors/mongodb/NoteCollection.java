/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import com.mongodb.MongoException;
import com.mongodb.ReadPreference;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.ReplaceOptions;
import io.sluice.connectors.document.Note;
import io.sluice.connectors.document.NoteStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.bson.Document;

/** The notes of the sinks that write one database. */
record NoteCollection(Mongo mongo) implements NoteStore {
    /** Atlas reports a missing right with this code. */
    private static final int ATLAS_ERROR = 8000;

    @Override
    public boolean add(Note note) {
        return ifAllowed(false, notes -> {
            notes.replaceOne(
                    new Document(Write.ID, note.id()), new Document(note.fields()), new ReplaceOptions().upsert(true));
            return true;
        });
    }

    @Override
    public List<Note> find(Map<String, String> values) {
        return ifAllowed(
                List.of(),
                notes -> notes.find(new Document(values))
                        .projection(new Document(Write.ID, 0))
                        .limit(MAX_FOUND)
                        .map(fields -> new Note(new HashMap<>(fields)))
                        .into(new ArrayList<Note>()));
    }

    @Override
    public void remove(Map<String, String> values) {
        ifAllowed(null, notes -> notes.deleteMany(new Document(values)));
    }

    private <T> T ifAllowed(T otherwise, Function<MongoCollection<Document>, T> command) {
        try {
            return command.apply(mongo.database().getCollection(NAME).withReadPreference(ReadPreference.primary()));
        } catch (MongoException e) {
            if (e.getCode() == Mongo.UNAUTHORIZED || e.getCode() == ATLAS_ERROR) {
                return otherwise;
            }
            throw mongo.failure(e);
        }
    }
}
