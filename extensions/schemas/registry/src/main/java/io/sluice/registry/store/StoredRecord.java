/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.SchemaSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A record of {@code _schemas}, in the format of Confluent's registry. Global settings have no subject.
 *
 * <pre>
 *   {"keytype":"SCHEMA","subject":"s","version":1,"magic":1}  {"subject":"s","version":1,"id":7,"schema":"...",...}
 *   {"keytype":"CONFIG","subject":"s","magic":0}              {"subject":"s","compatibilityLevel":"FULL"}
 *   {"keytype":"MODE","subject":"s","magic":0}                {"subject":"s","mode":"IMPORT"}
 *   {"keytype":"DELETE_SUBJECT","subject":"s","magic":0}      {"subject":"s","version":2}
 *   {"keytype":"CLEAR_SUBJECT","subject":"s","magic":0}       {"subject":"s"}
 *   {"keytype":"NOOP","magic":0}                              {"highestId":7}
 * </pre>
 *
 * @param value null for a tombstone
 */
public record StoredRecord(String key, String value) {
    private static final List<String> OF_VERSION =
            List.of("subject", "version", "id", "guid", "schemaType", "references", "schema", "deleted");

    /** @param version as in {@link Version#json} */
    public static StoredRecord schema(ObjectNode version, boolean deleted) {
        ObjectNode key = keyOf("SCHEMA", version.get("subject").asText()).set("version", version.get("version"));
        return new StoredRecord(
                key.put("magic", 1).toString(), version.put("deleted", deleted).toString());
    }

    public static StoredRecord setting(Setting.Kind kind, String subject, ObjectNode members) {
        return of(kind.name(), subject, members);
    }

    public static StoredRecord deleteSubject(String subject, int highestVersion) {
        return of("DELETE_SUBJECT", subject, Json.MAPPER.createObjectNode().put("version", highestVersion));
    }

    /** Keeps the id from being given again when compaction has removed its schema. */
    public static StoredRecord highestId(int id) {
        return of("NOOP", Setting.GLOBAL, Json.MAPPER.createObjectNode().put("highestId", id));
    }

    private static StoredRecord of(String type, String subject, ObjectNode members) {
        ObjectNode value = keyOf(type, subject).without("keytype");
        return new StoredRecord(
                keyOf(type, subject).put("magic", 0).toString(),
                value.setAll(members).toString());
    }

    private static ObjectNode keyOf(String type, String subject) {
        ObjectNode key = Json.MAPPER.createObjectNode().put("keytype", type);
        return subject.equals(Setting.GLOBAL) ? key : key.put("subject", subject);
    }

    /** @throws SchemaException if the record is unreadable */
    public RegistryImage applyTo(RegistryImage image) {
        ObjectNode name = object(key);
        String type = name.path("keytype").asText();
        String subject = name.path("subject").asText(Setting.GLOBAL);
        ObjectNode members = value == null ? null : object(value);
        return switch (type) {
            case "SCHEMA" ->
                applyVersion(
                        image, new Version.Name(subject, name.path("version").asInt()), members);
            case "CONFIG", "MODE" -> applySetting(image, Setting.Kind.valueOf(type), subject, members);
            case "DELETE_SUBJECT" ->
                members == null
                        ? image
                        : image.softDeleting(subject, members.path("version").asInt());
            case "CLEAR_SUBJECT" -> members == null ? image : image.clearing(subject);
            case "NOOP" ->
                members == null
                        ? image
                        : image.withUsedId(members.path("highestId").asInt());
            case "CONTEXT" -> image;
            default -> throw new SchemaException("Its keytype is unknown");
        };
    }

    private RegistryImage applyVersion(RegistryImage image, Version.Name name, ObjectNode members) {
        Optional<Version> before = image.version(name);
        RegistryImage without = before.map(image::without).orElse(image);
        if (members == null) {
            return without;
        } else if (!members.path("id").isInt() || name.version() < 1) {
            throw new SchemaException("It has no id or no version");
        }
        SchemaSource source = SchemaSource.of(members);
        int id = members.get("id").intValue();
        boolean deleted = members.path("deleted").asBoolean();
        String others = members.remove(OF_VERSION).removeNulls().isEmpty() ? "{}" : members.toString();
        return without.with(new Version(
                name.subject(),
                name.version(),
                id,
                Version.guidOf(source),
                source,
                deleted,
                others,
                withKey(before.map(Version::keys))));
    }

    private RegistryImage applySetting(RegistryImage image, Setting.Kind kind, String subject, ObjectNode members) {
        Set<String> keys = withKey(image.setting(kind, subject).map(Setting::keys));
        return image.withSetting(
                kind,
                subject,
                members == null
                        ? null
                        : new Setting(
                                members.remove(List.of("subject", "offset", "ts"))
                                        .removeNulls()
                                        .toString(),
                                keys));
    }

    private Set<String> withKey(Optional<Set<String>> earlier) {
        return earlier.map(keys ->
                        Set.copyOf(Stream.concat(keys.stream(), Stream.of(key)).toList()))
                .orElse(Set.of(key));
    }

    static ObjectNode object(String text) {
        try {
            if (text != null && Json.MAPPER.readTree(text) instanceof ObjectNode object) {
                return object;
            }
            throw new SchemaException("It is not a JSON object");
        } catch (JsonProcessingException e) {
            throw Json.invalid(e);
        }
    }
}
