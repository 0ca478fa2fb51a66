/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.registry.subject.Level;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.SubjectConfig;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.SchemaId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The state of the registry. Immutable: a copy is changed only before anybody else sees it. Lists include soft-deleted versions. */
public final class RegistryImage {
    public static final RegistryImage EMPTY = new RegistryImage();

    private VersionIndex<String> bySubject;
    private VersionIndex<Integer> byId;
    private VersionIndex<UUID> byGuid;
    private VersionIndex<Version.Name> byReference;
    private Index<String, Setting> settings;
    private int highestId;
    private int versionCount;
    private int settingCount;
    private long size;

    private RegistryImage() {
        bySubject = VersionIndex.empty();
        byId = VersionIndex.empty();
        byGuid = VersionIndex.empty();
        byReference = VersionIndex.empty();
        settings = Index.empty();
    }

    private RegistryImage(RegistryImage from) {
        bySubject = from.bySubject;
        byId = from.byId;
        byGuid = from.byGuid;
        byReference = from.byReference;
        settings = from.settings;
        highestId = from.highestId;
        versionCount = from.versionCount;
        settingCount = from.settingCount;
        size = from.size;
    }

    /** Sorted. */
    public Set<String> subjects() {
        return bySubject.groups().keys();
    }

    /** The oldest first. */
    public List<Version> versions(String subject, boolean withDeleted) {
        List<Version> all = bySubject.all(subject);
        return withDeleted
                ? all
                : all.stream().filter(version -> !version.deleted()).toList();
    }

    /** Like {@link #versions}, but refuses a subject that has none. */
    public List<Version> requireVersions(String subject, boolean withDeleted) {
        List<Version> versions = versions(subject, withDeleted);
        if (versions.isEmpty()) {
            throw RegistryError.UNKNOWN_SUBJECT.because("Subject %s not found.", subject);
        }
        return versions;
    }

    /** @param number -1 for the latest */
    public Version requireVersion(String subject, int number, boolean withDeleted) {
        List<Version> versions = requireVersions(subject, withDeleted);
        return number == -1
                ? versions.get(versions.size() - 1)
                : version(new Version.Name(subject, number))
                        .filter(version -> withDeleted || !version.deleted())
                        .orElseThrow(() ->
                                RegistryError.UNKNOWN_VERSION.because("Version %s of %s not found.", number, subject));
    }

    public Optional<Version> version(Version.Name name) {
        return bySubject.get(name.subject(), name);
    }

    /** The newest version that is not deleted. */
    public Optional<Version> latest(String subject) {
        List<Version> all = bySubject.all(subject);
        for (int i = all.size() - 1; i >= 0; i--) {
            if (!all.get(i).deleted()) {
                return Optional.of(all.get(i));
            }
        }
        return Optional.empty();
    }

    public List<Version> versionsWith(SchemaId id) {
        return id instanceof SchemaId.Numeric numeric
                ? byId.all(numeric.id())
                : byGuid.all(((SchemaId.Guid) id).guid());
    }

    public List<Version> referrers(Version.Name name) {
        return byReference.all(name);
    }

    /** @throws SchemaException if there is no such version */
    public Version resolve(Reference reference) {
        return (reference.version() == -1 ? latest(reference.subject()) : version(Version.Name.of(reference)))
                .orElseThrow(() -> new SchemaException(
                        "It refers to " + Version.Name.of(reference) + ", which is not registered"));
    }

    public Optional<Setting> setting(Setting.Kind kind, String subject) {
        return settings.get(kind + " " + subject);
    }

    /** The subjects that have a configuration or mode of their own, with or without versions. */
    public List<String> subjectsWith(Setting.Kind kind) {
        String prefix = kind + " ";
        return settings.keys().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    public SubjectConfig config(String subject) {
        return new SubjectConfig(effective(Setting.Kind.CONFIG, subject, SubjectConfig.LEVEL, Level.BACKWARD.name()));
    }

    public String mode(String subject) {
        return effective(Setting.Kind.MODE, subject, "mode", "READWRITE")
                .get("mode")
                .asText();
    }

    private ObjectNode effective(Setting.Kind kind, String subject, String member, String otherwise) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put(member, otherwise);
        for (String scope : List.of(Setting.GLOBAL, subject)) {
            setting(kind, scope).map(Setting::json).ifPresent(json::setAll);
        }
        return json;
    }

    /** Changes whenever something changes on which the check of a new version depends. Equal on all nodes. */
    public UUID fingerprint(String subject, List<Reference> references) {
        StringBuilder state =
                new StringBuilder(mode(subject)).append(config(subject).json());
        versions(subject, false)
                .forEach(version -> state.append(version.version()).append(version.guid()));
        references.forEach(reference -> state.append(
                version(Version.Name.of(reference)).map(Version::guid).orElse(null)));
        return UUID.nameUUIDFromBytes(state.toString().getBytes(UTF_8));
    }

    public int highestId() {
        return highestId;
    }

    public int versionCount() {
        return versionCount;
    }

    int settingCount() {
        return settingCount;
    }

    /** The characters of all texts and keys. */
    public long size() {
        return size;
    }

    RegistryImage with(Version version) {
        return withUsedId(version.id()).index(version, true);
    }

    RegistryImage without(Version version) {
        return new RegistryImage(this).index(version, false);
    }

    private RegistryImage index(Version version, boolean present) {
        bySubject = bySubject.with(version.subject(), version, present);
        // Each context of another registry counts its ids from 1.
        if (!version.isInContext()) {
            byId = byId.with(version.id(), version, present);
            byGuid = byGuid.with(version.guid(), version, present);
        }
        for (Reference reference : version.source().references()) {
            byReference = byReference.with(Version.Name.of(reference), version, present);
        }
        versionCount += present ? 1 : -1;
        size += present ? version.size() : -version.size();
        return this;
    }

    RegistryImage withUsedId(int id) {
        RegistryImage next = new RegistryImage(this);
        next.highestId = Math.max(highestId, id);
        return next;
    }

    RegistryImage softDeleting(String subject, int upTo) {
        RegistryImage next = new RegistryImage(this);
        versions(subject, false).stream()
                .filter(version -> version.version() <= upTo)
                .forEach(version -> next.index(version, false).index(version.softDeleted(), true));
        return next;
    }

    /** Forgets the soft-deleted versions of a subject, or of all. */
    RegistryImage clearing(String subject) {
        RegistryImage next = new RegistryImage(this);
        inScope(subject).filter(Version::deleted).forEach(version -> next.index(version, false));
        return next;
    }

    /** The versions of a subject, or all for {@link Setting#GLOBAL}. */
    public Stream<Version> inScope(String subject) {
        return (subject.equals(Setting.GLOBAL) ? subjects() : Set.of(subject))
                .stream().flatMap(name -> bySubject.all(name).stream());
    }

    /** @param setting null removes it */
    RegistryImage withSetting(Setting.Kind kind, String subject, Setting setting) {
        RegistryImage next = new RegistryImage(this);
        Optional<Setting> before = setting(kind, subject);
        next.settings = settings.with(kind + " " + subject, setting);
        next.settingCount += (setting == null ? 0 : 1) - (before.isEmpty() ? 0 : 1);
        next.size += (setting == null ? 0 : setting.size())
                - before.map(Setting::size).orElse(0L);
        return next;
    }
}
