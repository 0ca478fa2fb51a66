/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.validation;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.batch.RecordView;
import io.sluice.registry.subject.NamingStrategy;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.WireFormat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** Knows which subject the keys, or the values, of one partition need. Thread-safe. */
final class FieldRule {
    private static final int REMEMBERED_MAX = 256;
    private static final int PREFIX_BYTES_MAX = 64;

    private final String topic;
    private final boolean isKey;
    private final NamingStrategy strategy;
    private final ByteBuffer headerName;

    /** Null if the subject depends on the record's type. */
    private final String fixedSubject;

    /** Lets a network thread check a record without its parsed schema. Has only prefixes that were valid. */
    private final ConcurrentNavigableMap<ByteBuffer, String> subjectsByPrefix = new ConcurrentSkipListMap<>();

    FieldRule(TopicInfo topic, boolean isKey) {
        this.topic = topic.name();
        this.isKey = isKey;
        strategy = NamingStrategy.of(topic.configs(), isKey);
        headerName = StandardCharsets.UTF_8.encode(isKey ? WireFormat.KEY_HEADER : WireFormat.VALUE_HEADER);
        fixedSubject = strategy.subject(topic.name(), isKey, Optional::empty).orElse(null);
    }

    String name() {
        return isKey ? "key" : "value";
    }

    ByteBuffer data(RecordView record) {
        return isKey ? record.key() : record.value();
    }

    ByteBuffer header(RecordView record) {
        return record.header(headerName);
    }

    /** Whether this id alone decides about the record. */
    boolean hasId(RecordView record, long id) {
        return fixedSubject != null && record.prefix(isKey, WireFormat.WITH_ID) == id && header(record) == null;
    }

    String subject(Supplier<Optional<String>> recordName) {
        return fixedSubject != null
                ? fixedSubject
                : strategy.subject(topic, isKey, recordName)
                        .orElseThrow(() -> new SchemaException(
                                "Its schema has no name or title, which the topic's naming strategy needs"));
    }

    /** Null if only the parsed schema can tell. */
    String knownSubject(ByteBuffer data, ByteBuffer header) {
        if (fixedSubject != null) {
            return fixedSubject;
        }
        // No prefix begins with another, so only the nearest one can match.
        ByteBuffer bytes = header == null ? data : header;
        Map.Entry<ByteBuffer, String> nearest = subjectsByPrefix.floorEntry(bytes);
        if (nearest == null) {
            return null;
        }
        int differsAt = nearest.getKey().mismatch(bytes);
        return differsAt < 0 || differsAt == nearest.getKey().remaining() ? nearest.getValue() : null;
    }

    void remember(ByteBuffer prefix, String subject) {
        if (subjectsByPrefix.size() >= REMEMBERED_MAX) {
            subjectsByPrefix.clear();
        }
        if (prefix.remaining() <= PREFIX_BYTES_MAX) {
            subjectsByPrefix.put(
                    ByteBuffer.allocate(prefix.remaining()).put(prefix).flip(), subject);
        }
    }
}
