/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.sluice.schemas.lookup.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** One case of a file, as {@code docs/reference/sql-tests.md} describes it. A missing list is empty. */
public record Case(
        String name,
        Map<String, String> settings,
        List<Topic> topics,
        List<String> statements,
        String refused,
        List<Declared> sources,
        List<Message> inputs,
        List<Message> outputs,
        @JsonProperty("any_order") boolean anyOrder,
        List<Select> queries) {

    public Case {
        required(name, "name");
        settings = settings == null ? Map.of() : Map.copyOf(settings);
        topics = list(topics);
        statements = list(statements);
        sources = list(sources);
        inputs = list(inputs);
        outputs = list(outputs);
        queries = list(queries);
    }

    /** A topic that exists before the first statement. */
    public record Topic(
            String name,
            Integer partitions,
            @JsonProperty("key_schema") Schema keySchema,
            @JsonProperty("value_schema") Schema valueSchema) {
        public Topic {
            required(name, "name");
            partitions = partitions == null ? 1 : partitions;
            if (partitions < 1) {
                throw new IllegalArgumentException("a topic needs at least one partition");
            }
        }
    }

    /** @param name only for a reference */
    public record Schema(String name, SchemaType type, String text, Integer id, List<Schema> references) {
        public Schema {
            required(type, "type");
            required(text, "text");
            references = list(references);
            references.forEach(reference -> required(reference.name, "name"));
        }
    }

    /** A stream or table that must exist. */
    public record Declared(String name, String kind, String columns) {
        public Declared {
            required(name, "name");
        }
    }

    /** A record. Its key and value are JSON, whatever the format of its topic. */
    public record Message(
            String topic, JsonNode key, JsonNode value, Long timestamp, List<Header> headers, Bounds window) {
        public Message {
            required(topic, "topic");
            key = key == null ? NullNode.instance : key;
            value = value == null ? NullNode.instance : value;
            headers = list(headers);
        }
    }

    /** @param value in base64 */
    public record Header(String key, String value) {
        public Header {
            required(key, "key");
        }
    }

    /** The window in a record's key. */
    public record Bounds(String type, long start, long end) {
        public Bounds {
            if (!"time".equals(type) && !"session".equals(type)) {
                throw new IllegalArgumentException("the type of a window must be time or session");
            }
        }
    }

    /** A query that runs after the inputs. */
    public record Select(String sql, String columns, List<JsonNode> rows, List<JsonNode> deleted, Integer count) {
        public Select {
            required(sql, "sql");
            if (count != null && (rows != null || deleted != null)) {
                throw new IllegalArgumentException("a query has either a count or rows");
            }
            rows = list(rows);
            deleted = list(deleted);
        }
    }

    private static <T> List<T> list(List<T> given) {
        if (given != null && given.stream().anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException("a list has a null");
        }
        return given == null ? List.of() : List.copyOf(given);
    }

    private static void required(Object value, String member) {
        if (value == null) {
            throw new IllegalArgumentException("the member " + member + " is missing");
        }
    }
}
