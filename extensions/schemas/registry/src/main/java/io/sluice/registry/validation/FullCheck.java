/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.validation;

import io.sluice.log.batch.RecordValidator;
import io.sluice.log.batch.RecordView;
import io.sluice.registry.store.NodeSchemas;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.WireFormat;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Says what is wrong with each record of one append. It parses schemas and decodes records, so it runs on a pool. */
final class FullCheck implements RecordValidator {
    private final List<FieldRule> rules;
    private final boolean content;
    private final NodeSchemas schemas;
    private final long deadlineNanos;
    private final Registrations registrations;
    private final Map<SchemaId, RegisteredSchema> parsed = new HashMap<>();
    private int invalid;
    private boolean missed;

    FullCheck(List<FieldRule> rules, boolean content, NodeSchemas schemas, long deadlineNanos) {
        this.rules = rules;
        this.content = content;
        this.schemas = schemas;
        this.deadlineNanos = deadlineNanos;
        this.registrations = new Registrations(schemas.image());
    }

    /** From then on it skips the records, and its result is void. */
    boolean isExpired() {
        return System.nanoTime() - deadlineNanos >= 0;
    }

    /** Whether a newer image of the registry could change the result. */
    boolean missed() {
        return missed;
    }

    int invalidRecords() {
        return invalid;
    }

    @Override
    public String problem(RecordView record) {
        for (FieldRule rule : rules) {
            ByteBuffer data = rule.data(record);
            try {
                if (data != null && !isExpired()) {
                    check(rule, data, rule.header(record));
                }
            } catch (SchemaException e) {
                invalid++;
                schemas.count(e);
                return "its " + rule.name() + " fails schema validation. " + e.getMessage();
            }
        }
        return null;
    }

    private void check(FieldRule rule, ByteBuffer data, ByteBuffer header) {
        SchemaId id = WireFormat.id(data, header);
        String subject = rule.subject(() -> payload(id, data, header).codec().name());
        if (!registrations.has(subject, id)) {
            throw miss("The subject " + subject + " has no schema with the " + id + ": register it there");
        }
        if (content) {
            WireFormat.Payload payload = payload(id, data, header);
            payload.codec().validate(payload.bytes());
        } else if (!subject.equals(rule.knownSubject(data, header))) {
            ByteBuffer bytes = header == null ? data : header;
            int length = bytes.remaining() - payload(id, bytes, null).bytes().remaining();
            rule.remember(bytes.slice(bytes.position(), length), subject);
        }
    }

    private WireFormat.Payload payload(SchemaId id, ByteBuffer data, ByteBuffer header) {
        return WireFormat.strictPayload(data, header, parsed.computeIfAbsent(id, this::find));
    }

    private RegisteredSchema find(SchemaId id) {
        return schemas.find(id).orElseThrow(() -> miss("No schema has the " + id + ": register it first"));
    }

    private SchemaException miss(String problem) {
        missed = true;
        return new SchemaException(problem);
    }
}
