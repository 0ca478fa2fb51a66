/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.validation;

import io.sluice.log.batch.RecordValidator;
import io.sluice.log.batch.RecordView;
import io.sluice.registry.store.RegistryImage;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.WireFormat;
import java.nio.ByteBuffer;
import java.util.List;

/** Checks the ids of one append with lookups alone. It refuses nothing: at the first doubt, it leaves all to a {@link FullCheck}. */
final class QuickCheck implements RecordValidator {
    private final List<FieldRule> rules;
    private final Registrations registrations;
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
            ByteBuffer data = rule.data(record);
            passed = data == null || isValid(rule, data, rule.header(record));
        }
        return null;
    }

    private boolean isValid(FieldRule rule, ByteBuffer data, ByteBuffer header) {
        try {
            String subject = rule.knownSubject(data, header);
            return subject != null && registrations.has(subject, WireFormat.id(data, header));
        } catch (SchemaException noId) {
            return false;
        }
    }
}
