/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Json;
import io.sluice.connectors.document.Note;
import io.sluice.connectors.document.NoteStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.errors.ConnectException;

/** The notes of the sinks that write to one server. The index is hidden, so that searches of all indexes skip it. */
record NoteIndex(Server server) implements NoteStore {
    private static final String PATH = "/" + NAME;
    private static final String DEFINITION = """
            {"settings": {"hidden": true, "number_of_shards": 1, "auto_expand_replicas": "0-1"},
             "mappings": {"dynamic": false, "properties": {
               "kind": {"type": "keyword"}, "connector": {"type": "keyword"}, "target": {"type": "keyword"}}}}""";

    @Override
    public boolean add(Note note) {
        server.call("PUT", PATH, DEFINITION); // This fails if the index exists.
        return server.call("PUT", PATH + "/_doc/" + note.id() + "?refresh=true", Json.write(note.fields()))
                .isOk();
    }

    @Override
    public List<Note> find(Map<String, String> values) {
        return hits(values).stream().map(NoteIndex::note).toList();
    }

    @Override
    public void remove(Map<String, String> values) {
        for (List<?> hits = hits(values); !hits.isEmpty(); hits = hits(values)) {
            String deletes = hits.stream()
                    .map(hit -> Json.write(Map.of("delete", Map.of("_id", ((Map<?, ?>) hit).get("_id")))) + "\n")
                    .collect(joining());
            if (!Objects.equals(
                    server.call("POST", PATH + "/_bulk?refresh=true", deletes)
                            .body()
                            .get("errors"),
                    false)) {
                throw new ConnectException("Elasticsearch does not let the sink delete them");
            }
        }
    }

    private List<?> hits(Map<String, String> values) {
        List<?> terms = values.entrySet().stream()
                .map(value -> Map.of("term", Map.ofEntries(value)))
                .toList();
        String query = Json.write(Map.of("size", MAX_FOUND, "query", Map.of("bool", Map.of("filter", terms))));
        return server.call("POST", PATH + "/_search", query).body().get("hits") instanceof Map<?, ?> found
                        && found.get("hits") instanceof List<?> hits
                ? hits
                : List.of();
    }

    private static Note note(Object hit) {
        var fields = new HashMap<String, Object>();
        if (((Map<?, ?>) hit).get("_source") instanceof Map<?, ?> source) {
            source.forEach((name, value) -> fields.put(name.toString(), value));
        }
        return new Note(fields);
    }
}
