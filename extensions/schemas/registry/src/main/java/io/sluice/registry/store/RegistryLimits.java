/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import io.sluice.node.metrics.Meters;
import io.sluice.registry.subject.RegistryError;
import io.sluice.schemas.SchemaLimits;
import io.sluice.settings.BrokerSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** The limits of the registry, and how often each has refused something. Thread-safe. */
public final class RegistryLimits {
    public static final String SCHEMA_BYTES = "sluice.schemas.schema.max.bytes";
    public static final String METADATA_BYTES = "sluice.schemas.metadata.max.bytes";
    public static final String SUBJECT_LENGTH = "sluice.schemas.subject.length.max";
    public static final String WAITING = "sluice.schemas.requests.max";
    public static final String TIMEOUT_MS = "sluice.schemas.timeout.ms";
    private static final String VERSIONS = "sluice.schemas.versions.max";
    private static final String TOTAL_BYTES = "sluice.schemas.total.max.bytes";

    private final BrokerSettings settings;
    private final Map<String, LongAdder> refusals = new HashMap<>();

    public RegistryLimits(BrokerSettings settings, Meters meters) {
        this.settings = settings;
        for (String limit : List.of(
                SCHEMA_BYTES,
                METADATA_BYTES,
                SUBJECT_LENGTH,
                WAITING,
                TIMEOUT_MS,
                VERSIONS,
                TOTAL_BYTES,
                SchemaLimits.DEPTH,
                SchemaLimits.REFERENCES,
                SchemaLimits.STEPS,
                SchemaLimits.DECODED_BYTES)) {
            refusals.put(limit, new LongAdder());
            meters.counter(
                    "schemas.refused",
                    "schemas, records and requests above a limit",
                    refusals.get(limit),
                    "limit",
                    limit);
        }
    }

    public int value(String limit) {
        return settings.intValue(limit);
    }

    public SchemaLimits ofSchemas() {
        return new SchemaLimits(
                value(SchemaLimits.DEPTH),
                value(SchemaLimits.REFERENCES),
                value(SchemaLimits.STEPS),
                value(SchemaLimits.DECODED_BYTES));
    }

    public void count(String limit) {
        refusals.get(limit).increment();
    }

    /** @param problem a sentence with {@code %s} for the limit's value */
    public void require(String limit, long actual, RegistryError error, String problem) {
        if (actual > value(limit)) {
            count(limit);
            throw error.because(problem + " (" + limit + ").", value(limit));
        }
    }

    public void requireRoom(RegistryImage image) {
        String full = "The registry is full. Delete subjects permanently, or raise the limit of %s ";
        require(VERSIONS, image.versionCount(), RegistryError.NOT_PERMITTED, full + "versions");
        // Each subject can have a configuration and a mode, and so can the registry.
        require(VERSIONS, (image.settingCount() - 1) / 2, RegistryError.NOT_PERMITTED, full + "subjects with settings");
        require(TOTAL_BYTES, image.size(), RegistryError.NOT_PERMITTED, full + "bytes");
    }
}
