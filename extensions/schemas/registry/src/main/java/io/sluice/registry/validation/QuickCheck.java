/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.validation;

import io.sluice.log.batch.RecordValidator;
import io.sluice.log.batch.RecordView;
import io.sluice.registry.store.RegistryImage;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.WireFormat;
import java.nio.ByteBuffer;
import java.util.List;

/** Checks the ids of one append with lookups alone. It refuses nothing: at the first doubt, it leaves all to a {@link FullCheck}. */
final class QuickCheck implements RecordValidator {
    private static final long NONE = Long.MIN_VALUE;

    private final List<FieldRule> rules;
    private final Registrations registrations;

    /** For each rule. The records of a batch usually have one id. */
    private final long[] lastValidIds = {NONE, NONE};

    private boolean passed = true;

    QuickCheck(List<FieldRule> rules, RegistryImage image) {
        this.rules = rules;
        this.registrations = new Registrations(image);
    }

    boolean passed() {
        return passed;
    }

    @Override
    public String problem(RecordView record) {
        for (int i = 0; passed && i < rules.size(); i++) {
            FieldRule rule = rules.get(i);
            if (!rule.hasId(record, lastValidIds[i])) {
                ByteBuffer data = rule.data(record);
                passed = data == null || isValid(i, data, rule.header(record));
            }
        }
        return null;
    }

    private boolean isValid(int index, ByteBuffer data, ByteBuffer header) {
        FieldRule rule = rules.get(index);
        try {
            SchemaId id = WireFormat.id(data, header);
            // If it is not valid, this check is over.
            lastValidIds[index] = id instanceof SchemaId.Numeric numeric ? Integer.toUnsignedLong(numeric.id()) : NONE;
            String subject = rule.knownSubject(data, header);
            return subject != null && registrations.has(subject, id);
        } catch (SchemaException noId) {
            return false;
        }
    }
}
