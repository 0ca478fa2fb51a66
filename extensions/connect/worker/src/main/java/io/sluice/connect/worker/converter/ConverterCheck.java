/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the settings that Sluice's converter would not obey. Under Confluent's class names that includes every unknown
 * one, so a setting of a later version is not ignored either. No line shows a value, which may be secret.
 *
 * @param setting {@code key.converter} or {@code value.converter}
 * @param given the settings below it
 */
public record ConverterCheck(Class<?> converter, String setting, Map<String, ?> given) {
    private static final String DECIMAL_FORMAT = "decimal.format";

    /** These change no record and no schema. Many files have the first, although only JsonConverter reads it. */
    private static final Set<String> WITHOUT_EFFECT = Set.of(
            "schemas.enable",
            "plugin.version",
            "converter.type",
            "avro.remove.java.properties",
            "schemas.cache.config",
            "max.schemas.per.subject",
            "latest.cache.size",
            "http.connect.timeout.ms",
            "http.read.timeout.ms",
            "max.retries",
            "retries.wait.ms",
            "retries.max.wait.ms",
            "schema.registry.url.randomize");

    /** The values that describe what the converter does anyway. */
    private static final Map<String, List<String>> FIXED = Map.of(
            "basic.auth.credentials.source", List.of("USER_INFO", "URL"),
            "bearer.auth.credentials.source", List.of("STATIC_TOKEN"),
            "schema.registry.ssl.endpoint.identification.algorithm", List.of("https"),
            "enhanced.avro.schema.support", List.of("false"),
            "generalized.sum.type.support", List.of("false"),
            "specific.avro.reader", List.of("false"),
            "ignore.default.for.nullables", List.of("true"),
            "replace.null.with.default", List.of("false"),
            "latest.cache.ttl.sec", List.of("-1"));

    private static final Map<String, List<String>> FIXED_IN_SOURCE = Map.of(
            DECIMAL_FORMAT,
            List.of("NUMERIC"),
            "scrub.invalid.names",
            List.of("true"),
            "object.additional.properties",
            List.of("false"));

    private static final Map<String, List<String>> FIXED_IN_SINK = Map.of(
            SchemaChoice.LATEST,
            List.of("false"),
            "use.optional.for.nonrequired",
            List.of("true"),
            "json.fail.invalid.schema",
            List.of("false"));

    /** One line for each refused setting, by its whole name. */
    public Map<String, String> refusals(boolean source) {
        Map<String, String> refusals = new TreeMap<>();
        if (SchemaConverter.class.isAssignableFrom(converter)) {
            given.forEach((name, value) -> problem(name, String.valueOf(value).strip(), source)
                    .ifPresent(line -> refusals.put(setting + "." + name, line)));
        }
        return refusals;
    }

    /** Consumers would notice this difference, although no setting asks for it. */
    public Optional<String> warning(boolean source) {
        return source && converter == ConfluentConverter.JsonSchema.class && !given.containsKey(DECIMAL_FORMAT)
                ? Optional.of(setting + ": Sluice's converter writes decimals as numbers, and dates and times as ISO"
                        + " 8601 text. Check the consumers, and confirm it with " + setting + ".decimal.format=NUMERIC")
                : Optional.empty();
    }

    private Optional<String> problem(String name, String value, boolean source) {
        String whole = setting + "." + name;
        List<String> allowed = (source ? FIXED_IN_SOURCE : FIXED_IN_SINK).getOrDefault(name, FIXED.get(name));
        boolean obeyed = ConverterSettings.withConfluents().names().contains(name);
        if (allowed != null) {
            return allowed.stream().anyMatch(value::equalsIgnoreCase)
                    ? Optional.empty()
                    : unsupported(
                            "supports only " + whole + "=" + allowed.get(0) + (source ? " in a source" : " in a sink"));
        } else if (converter == SchemaConverter.class) {
            return obeyed && !ConverterSettings.definition().names().contains(name) && !isDefault(name, value)
                    ? Optional.of("SchemaConverter does not read " + whole + ". Remove it, or set " + setting
                            + " to AvroConverter or JsonSchemaConverter.")
                    : Optional.empty();
        }
        return obeyed || WITHOUT_EFFECT.contains(name) || (source ? FIXED_IN_SINK : FIXED_IN_SOURCE).containsKey(name)
                ? Optional.empty()
                : unsupported("does not support " + whole);
    }

    private static boolean isDefault(String name, String value) {
        return value.equalsIgnoreCase(String.valueOf(
                ConverterSettings.withConfluents().defaultValues().get(name)));
    }

    private static Optional<String> unsupported(String problem) {
        return Optional.of("Sluice's converter " + problem
                + ". Remove the setting, or install Confluent's converter as a plugin.");
    }
}
