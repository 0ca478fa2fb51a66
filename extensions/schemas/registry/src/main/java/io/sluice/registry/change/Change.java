/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.registry.store.Setting;
import io.sluice.registry.store.StoredRecord;
import io.sluice.schemas.lookup.SchemaSource;
import java.util.List;
import java.util.UUID;

/** A request to the leader of {@code _schemas}. It travels as JSON, so the names of types and members must stay. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
@JsonSubTypes({
    @JsonSubTypes.Type(Change.Register.class),
    @JsonSubTypes.Type(Change.DeleteSubject.class),
    @JsonSubTypes.Type(Change.DeleteVersion.class),
    @JsonSubTypes.Type(Change.SetConfig.class),
    @JsonSubTypes.Type(Change.SetMode.class),
    @JsonSubTypes.Type(Change.Unset.class),
    @JsonSubTypes.Type(Change.TakeOver.class),
    @JsonSubTypes.Type(Change.Restore.class)
})
public sealed interface Change {
    /**
     * A schema that has passed its checks. The result is its version number and its id.
     *
     * @param others its other members, which is {@code metadata}
     * @param id below 0 if the registry chooses it
     * @param version below 1 if the registry chooses it
     * @param fingerprint of the state against which it was checked
     */
    record Register(String subject, SchemaSource source, ObjectNode others, int id, int version, UUID fingerprint)
            implements Change {}

    /** The result is the deleted numbers. */
    record DeleteSubject(String subject, boolean permanent) implements Change {}

    /** @param version -1 for the latest. The result is the number */
    record DeleteVersion(String subject, int version, boolean permanent) implements Change {}

    /** @param members other members keep their values */
    record SetConfig(String subject, ObjectNode members) implements Change {}

    record SetMode(String subject, String mode, boolean force) implements Change {}

    record Unset(String subject, Setting.Kind kind) implements Change {}

    /** The first write after another registry's. */
    record TakeOver() implements Change {}

    /** A part of a backup, which is written as it is. */
    record Restore(List<StoredRecord> records) implements Change {}
}
