/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.sql.format.Registry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The registry of one case. It does not check compatibility. */
final class MemoryRegistry implements Registry {
    private final Map<Integer, RegisteredSchema> byId = new HashMap<>();
    private final Map<SchemaSource, RegisteredSchema> bySource = new HashMap<>();
    private final Map<String, RegisteredSchema> newest = new HashMap<>();
    private final Map<String, SchemaSource> imported = new HashMap<>();
    private final Set<Integer> reserved;

    MemoryRegistry(List<Case.Topic> topics) {
        reserved = topics.stream()
                .flatMap(topic -> Stream.of(topic.keySchema(), topic.valueSchema()))
                .filter(schema -> schema != null && schema.id() != null)
                .map(Case.Schema::id)
                .collect(Collectors.toSet());
        for (Case.Topic topic : topics) {
            Optional.ofNullable(topic.keySchema()).ifPresent(schema -> add(topic.name() + "-key", schema));
            Optional.ofNullable(topic.valueSchema()).ifPresent(schema -> add(topic.name() + "-value", schema));
        }
    }

    private SchemaSource add(String subject, Case.Schema schema) {
        schema.references().forEach(reference -> imported.put(reference.name(), add(reference.name(), reference)));
        SchemaSource source = new SchemaSource(
                schema.type(),
                schema.text(),
                schema.references().stream()
                        .map(reference -> new Reference(reference.name(), reference.name(), 1))
                        .toList());
        try {
            newest.put(subject, store(source, schema.id() == null ? freeId() : schema.id()));
            return source;
        } catch (SchemaException invalid) {
            throw new CaseFailure("The schema of " + subject + " is invalid. " + invalid.getMessage());
        }
    }

    private int freeId() {
        return IntStream.iterate(1, id -> id + 1)
                .filter(id -> !reserved.contains(id) && !byId.containsKey(id))
                .findFirst()
                .orElseThrow();
    }

    private RegisteredSchema store(SchemaSource source, int id) {
        RegisteredSchema schema = new RegisteredSchema(
                id,
                source.type(),
                source.parse(reference -> imported.get(reference.subject()), SchemaLimits.DEFAULTS, false));
        byId.put(id, schema);
        bySource.put(source, schema);
        return schema;
    }

    @Override
    public RegisteredSchema register(String subject, SchemaSource source) {
        newest.put(subject, bySource.containsKey(source) ? bySource.get(source) : store(source, freeId()));
        return newest.get(subject);
    }

    void delete(String subject) {
        newest.remove(subject);
    }

    @Override
    public Optional<RegisteredSchema> find(SchemaId id) {
        return Optional.ofNullable(id instanceof SchemaId.Numeric numeric ? byId.get(numeric.id()) : null);
    }

    @Override
    public Optional<RegisteredSchema> latest(String subject) {
        return Optional.ofNullable(newest.get(subject));
    }
}
