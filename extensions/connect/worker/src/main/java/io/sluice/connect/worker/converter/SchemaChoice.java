/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;

import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.avro.AvroSchema;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaSource;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Chooses the registered schema with which a source writes. If none fits, the task fails, because Connect might
 * otherwise skip every record of the topic.
 *
 * @param prefix of the converter's settings
 */
record SchemaChoice(AbstractConfig config, String prefix, RegistryCalls registry) {
    static final String LATEST = "use.latest.version";

    private static final String REGISTER = "auto.register.schemas";
    private static final String NORMALIZE = "normalize.schemas";
    private static final String ID = "use.schema.id";
    private static final String LATEST_STRICT = "latest.compatibility.strict";
    private static final String ID_STRICT = "id.compatibility.strict";

    static ConfigDef define(ConfigDef definition) {
        var flag = ConfigDef.Type.BOOLEAN;
        return definition
                .define(REGISTER, flag, true, LOW, "Whether a source registers its schemas.")
                .define(NORMALIZE, flag, false, LOW, "Whether it registers their normal form.")
                .define(ID, ConfigDef.Type.INT, -1, LOW, "The schema of a source that does not register.")
                .define(ID_STRICT, flag, true, LOW, "Whether that schema must be able to read the source's own.")
                .define(LATEST, flag, false, LOW, "Whether a source that does not register uses the latest version.")
                .define(LATEST_STRICT, flag, true, LOW, "Whether that version must be able to read the source's own.");
    }

    RegisteredSchema choose(String subject, SchemaSource source) {
        boolean registers = config.getBoolean(REGISTER);
        if (registers && !config.getBoolean(NORMALIZE)) {
            return registry.register(subject, source);
        }
        ParsedSchema own = source.parse(null, SchemaLimits.DEFAULTS, false);
        if (registers) {
            SchemaSource normal = new SchemaSource(source.type(), own.normalized(), List.of());
            return versionOf(subject, own).orElseGet(() -> registry.register(subject, normal));
        } else if (config.getInt(ID) >= 0) {
            SchemaId id = new SchemaId.Numeric(config.getInt(ID));
            RegisteredSchema named = registry.call(client -> client.find(id))
                    .orElseThrow(() ->
                            new TaskFailure("The registry has no schema with the " + id + ". Correct " + prefix + ID));
            return requireFit(named, subject, own, ID_STRICT);
        } else if (config.getBoolean(LATEST)) {
            RegisteredSchema latest = registry.call(client -> client.latest(subject))
                    .orElseThrow(() -> new TaskFailure("The subject " + subject
                            + " has no schema. Register one, or set " + prefix + REGISTER + "=true"));
            return requireFit(latest, subject, own, LATEST_STRICT);
        }
        return versionOf(subject, own)
                .orElseThrow(() -> new TaskFailure("The subject " + subject + " lacks the schema of the records. Set "
                        + prefix + REGISTER + "=true, or " + prefix + LATEST + "=true"));
    }

    private Optional<RegisteredSchema> versionOf(String subject, ParsedSchema own) {
        return registry.call(client -> client.ids(subject).stream()
                .flatMap(id -> client.find(new SchemaId.Numeric(id)).stream())
                .filter(version -> version.parsed().getClass() == own.getClass())
                .filter(version -> version.parsed().normalized().equals(own.normalized()))
                .findFirst());
    }

    private RegisteredSchema requireFit(RegisteredSchema chosen, String subject, ParsedSchema own, String strict) {
        String start = "The records for " + subject + " do not fit the schema " + chosen.id() + ": ";
        if (chosen.parsed().getClass() != own.getClass()) {
            throw new TaskFailure(start + "it has the type " + chosen.type() + ". Use another converter or schema");
        }
        if (own instanceof AvroSchema avro) {
            AvroMisfit.between(avro.avro(), ((AvroSchema) chosen.parsed()).avro())
                    .ifPresent(misfit -> {
                        throw new TaskFailure(start + misfit + ". Change the schema, or add a transformation");
                    });
        }
        List<String> problems = config.getBoolean(strict) ? chosen.parsed().problemsReading(own, false) : List.of();
        if (!problems.isEmpty()) {
            throw new TaskFailure(start + problems.get(0) + " (" + prefix + strict + "=false skips this check)");
        }
        return chosen;
    }
}
