/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.encoding;

import io.sluice.http.encoding.Side;
import io.sluice.registry.store.NodeSchemas;
import io.sluice.registry.subject.NamingStrategy;
import io.sluice.schemas.Codec;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The schemas that the keys or the values of a topic may use, for one short task. With ACLs, these are only those that
 * its naming strategy allows: otherwise, whoever has one topic could learn every schema by trying its id. Not thread-safe.
 */
final class TopicSchemas {
    /** The node's copy of the registry lacks something, which may be because it lags. */
    static final class MissException extends SchemaException {
        private MissException(String message) {
            super(message);
        }
    }

    static final String LAGGING = ", as far as this node knows: the registry has no leader, so retry later";

    private record Use(SchemaId id, String subject) {}

    private final NodeSchemas schemas;
    private final String topic;
    private final boolean key;
    private final NamingStrategy strategy;
    private final boolean restricted;
    /** Empty if it depends on the name of the record. */
    private final Optional<String> subject;
    /** A schema may be in thousands of subjects, which are searched only once. */
    private final Set<Use> allowed = new HashSet<>();

    private final Map<SchemaId, RegisteredSchema> found = new HashMap<>();
    private RegisteredSchema latest;

    TopicSchemas(NodeSchemas schemas, String topic, Side side, Map<String, String> configs, boolean restricted) {
        this.schemas = schemas;
        this.topic = topic;
        this.key = side == Side.KEY;
        this.strategy = NamingStrategy.of(configs, key);
        this.restricted = restricted;
        this.subject = strategy.subject(topic, key, Optional::empty);
    }

    /** @param codec selects the message, whose name a strategy may need */
    RegisteredSchema find(SchemaId id, Function<RegisteredSchema, Codec> codec) {
        if (restricted
                && subject.or(() -> subjectOfRecord(id, codec))
                        .filter(name -> has(name, id))
                        .isEmpty()) {
            throw new MissException(subject.map(name -> "The subject " + name)
                            .orElse("The subject that the topic's naming strategy allows")
                    + " has no schema with the " + id);
        }
        return parsed(id);
    }

    RegisteredSchema latest() {
        if (latest == null) {
            String name = subject.orElseThrow(() -> new SchemaException(
                    "The topic's naming strategy allows several subjects: give the id of a schema"));
            latest = schemas.latest(name)
                    .orElseThrow(() -> new MissException("No schema is registered under the subject " + name));
        }
        return latest;
    }

    private RegisteredSchema parsed(SchemaId id) {
        return found.computeIfAbsent(
                id, same -> schemas.find(id).orElseThrow(() -> new MissException("There is no schema with the " + id)));
    }

    private Optional<String> subjectOfRecord(SchemaId id, Function<RegisteredSchema, Codec> codec) {
        try {
            return strategy.subject(topic, key, () -> codec.apply(parsed(id)).name());
        } catch (SchemaException mayDescribeTheSchema) {
            return Optional.empty();
        }
    }

    private boolean has(String name, SchemaId id) {
        Use use = new Use(id, name);
        return allowed.contains(use)
                || (schemas.image().versionsWith(id).stream()
                                .anyMatch(version -> version.subject().equals(name))
                        && allowed.add(use));
    }
}
