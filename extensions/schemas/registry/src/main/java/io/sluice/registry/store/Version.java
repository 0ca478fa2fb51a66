/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.security.identity.UserText;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Set;
import java.util.UUID;

/**
 * One version of a subject.
 *
 * @param others the other members of its record, such as {@code metadata}, as a JSON object
 * @param keys of its records. Registries have spelled them in several ways, and a tombstone must repeat each
 */
public record Version(
        String subject,
        int version,
        int id,
        UUID guid,
        SchemaSource source,
        boolean deleted,
        String others,
        Set<String> keys) {
    public record Name(String subject, int version) implements Comparable<Name> {
        public static Name of(Reference reference) {
            return new Name(reference.subject(), reference.version());
        }

        @Override
        public int compareTo(Name other) {
            int order = subject.compareTo(other.subject);
            return order != 0 ? order : Integer.compare(version, other.version);
        }

        @Override
        public String toString() {
            return (version == -1 ? "the latest version" : "version " + version) + " of " + UserText.quoted(subject);
        }
    }

    /** The MD5 hash of the text, and of each reference's name, subject and version. */
    public static UUID guidOf(SchemaSource source) {
        try {
            MessageDigest md5 = MessageDigest.getInstance("MD5");
            md5.update(source.text().getBytes(UTF_8));
            for (Reference reference : source.references()) {
                md5.update((reference.name() + reference.subject()).getBytes(UTF_8));
                md5.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, reference.version()));
            }
            ByteBuffer hash = ByteBuffer.wrap(md5.digest());
            return new UUID(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    public Name name() {
        return new Name(subject, version);
    }

    public boolean isInContext() {
        return subject.startsWith(":.");
    }

    /** Missing if there is none. */
    public JsonNode metadata() {
        return StoredRecord.object(others).path("metadata");
    }

    /** As the API and the topic have it, but for {@code guid} and {@code deleted}. */
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("subject", subject)
                .put("version", version)
                .put("id", id);
        return source.addTo(json).setAll(StoredRecord.object(others));
    }

    public Version softDeleted() {
        return new Version(subject, version, id, guid, source, true, others, keys);
    }

    public long size() {
        long size = (long) source.text().length() + others.length();
        for (Reference reference : source.references()) {
            size += reference.name().length() + reference.subject().length();
        }
        for (String key : keys) {
            size += key.length();
        }
        return size;
    }
}
