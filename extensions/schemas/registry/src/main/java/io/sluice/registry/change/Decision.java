/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.registry.store.RegistryImage;
import io.sluice.registry.store.Setting;
import io.sluice.registry.store.StoredRecord;
import io.sluice.registry.store.Version;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.SubjectConfig;
import io.sluice.schemas.Json;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.SchemaId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns one change into records, or refuses it. It has no clock, thread or disk, and parses no schema. */
final class Decision {
    private final RegistryImage image;
    private final int restores;
    private final List<StoredRecord> records = new ArrayList<>();
    private final List<Integer> result = new ArrayList<>();

    /** @throws RegistryException if the change is refused */
    Decision(RegistryImage image, int restores, Change change) {
        this.image = image;
        this.restores = restores;
        if (change instanceof Change.Register register) {
            register(register);
        } else if (change instanceof Change.DeleteSubject delete) {
            deleteSubject(delete.subject(), delete.permanent());
        } else if (change instanceof Change.DeleteVersion delete) {
            deleteVersion(delete.subject(), delete.version(), delete.permanent());
        } else if (change instanceof Change.SetConfig set) {
            setConfig(set.subject(), set.members());
        } else if (change instanceof Change.SetMode set) {
            setMode(set.subject(), set.mode(), set.force());
        } else if (change instanceof Change.Unset unset) {
            if (unset.kind() == Setting.Kind.CONFIG) {
                requireWritable(unset.subject());
            }
            unset(unset.kind(), unset.subject());
        } else if (change instanceof Change.Restore restore) {
            records.addAll(restore.records());
        } else {
            records.add(StoredRecord.highestId(image.highestId()));
            setMode(Setting.GLOBAL, "READWRITE", false);
        }
    }

    List<StoredRecord> records() {
        return records;
    }

    List<Integer> result() {
        return result;
    }

    RegistryImage after() {
        RegistryImage next = image;
        for (StoredRecord record : records) {
            next = record.applyTo(next);
        }
        return next;
    }

    private void register(Change.Register change) {
        String subject = change.subject();
        if (!image.fingerprint(subject, change.source().references()).equals(change.fingerprint())) {
            throw RegistryError.STALE.because("Other requests keep changing %s. Try again.", subject);
        }
        requireWritable(subject);
        boolean imports = image.mode(subject).equals("IMPORT");
        if (imports != (change.id() >= 0)) {
            throw RegistryError.NOT_PERMITTED.because(
                    imports
                            ? "The subject %s is in IMPORT mode, so the request needs an id."
                            : "The subject %s is not in IMPORT mode, so the request can't choose an id.",
                    subject);
        }
        for (Reference reference : change.source().references()) {
            if (!imports && image.resolve(reference).deleted()) {
                throw RegistryError.INVALID_SCHEMA.because(
                        "The schema refers to %s, which is deleted.", Version.Name.of(reference));
            }
        }
        int id = imports ? importedId(change) : id(change);
        int number = number(change, id, imports);
        ObjectNode version = Json.MAPPER
                .createObjectNode()
                .put("subject", subject)
                .put("version", number)
                .put("id", id);
        records.add(StoredRecord.schema(change.source().addTo(version).setAll(change.others()), false));
        result.addAll(List.of(number, id));
        for (Version hidden : image.versions(subject, true)) {
            if (hidden.deleted()
                    && hidden.id() == id
                    && hidden.version() < number
                    && image.referrers(hidden.name()).isEmpty()) {
                erase(hidden.keys());
            }
        }
    }

    private int id(Change.Register change) {
        return image.versionsWith(new SchemaId.Guid(Version.guidOf(change.source()))).stream()
                .filter(version -> isEqual(version, change))
                .mapToInt(Version::id)
                .findFirst()
                .orElseGet(() -> next(Math.max(image.highestId(), LostIds.highest(restores))));
    }

    private int importedId(Change.Register change) {
        if (!image.versionsWith(new SchemaId.Numeric(change.id())).stream()
                .limit(1)
                .allMatch(version -> isEqual(version, change))) {
            throw RegistryError.NOT_PERMITTED.because("The id %s belongs to another schema.", change.id());
        }
        return change.id();
    }

    private static boolean isEqual(Version version, Change.Register change) {
        return version.source().equals(change.source())
                && version.metadata().equals(change.others().path("metadata"))
                && !SubjectConfig.hasRules(version.json());
    }

    private int number(Change.Register change, int id, boolean imports) {
        var wanted = new Version.Name(change.subject(), change.version());
        if (imports && wanted.version() > 0) {
            if (image.version(wanted).filter(version -> version.id() != id).isPresent()) {
                throw RegistryError.NOT_PERMITTED.because("Another schema is %s. Delete it permanently first.", wanted);
            }
            return wanted.version();
        }
        int next = next(highestVersion(change.subject()));
        if (wanted.version() > 0 && wanted.version() != next) {
            throw RegistryError.INVALID_SCHEMA.because("The request asks for %s, but the next is %s.", wanted, next);
        }
        return next;
    }

    private int highestVersion(String subject) {
        return image.inScope(subject).mapToInt(Version::version).max().orElse(0);
    }

    private static int next(int highest) {
        if (highest == Integer.MAX_VALUE) {
            throw RegistryError.NOT_PERMITTED.because("No number is left, because an import has used %s.", highest);
        }
        return highest + 1;
    }

    private void deleteSubject(String subject, boolean permanent) {
        List<Version> all = image.requireVersions(subject, true);
        List<Version> live = image.versions(subject, false);
        if (permanent && !live.isEmpty()) {
            throw RegistryError.SUBJECT_NOT_DELETED.because(
                    "Soft-delete the subject %s before you delete it permanently.", subject);
        } else if (!permanent && live.isEmpty()) {
            throw RegistryError.SUBJECT_DELETED.because(
                    "The subject %s is soft-deleted. Add permanent=true to remove it.", subject);
        }
        delete(subject, permanent ? all : live, permanent);
        if (!permanent) {
            records.add(StoredRecord.deleteSubject(subject, highestVersion(subject)));
        }
    }

    private void deleteVersion(String subject, int number, boolean permanent) {
        Version version = image.requireVersion(subject, number, permanent || number != -1);
        if (permanent && !version.deleted()) {
            throw RegistryError.VERSION_NOT_DELETED.because(
                    "Soft-delete %s before you delete it permanently.", version.name());
        } else if (!permanent && version.deleted()) {
            throw RegistryError.VERSION_DELETED.because(
                    "The %s is soft-deleted. Add permanent=true to remove it.", version.name());
        }
        delete(subject, List.of(version), permanent);
        if (!permanent) {
            records.add(StoredRecord.schema(version.json(), true));
        }
    }

    private void delete(String subject, List<Version> versions, boolean permanent) {
        requireWritable(subject);
        Set<Version.Name> names = versions.stream().map(Version::name).collect(Collectors.toSet());
        for (Version version : versions) {
            // The id of a soft-deleted referrer still resolves, so it needs the text.
            for (Version referrer : image.referrers(version.name())) {
                if (!names.contains(referrer.name()) && (permanent || !referrer.deleted())) {
                    throw RegistryError.REFERENCED.because(
                            "The schema %s refers to %s. Delete that first.", referrer.id(), version.name());
                }
            }
            result.add(version.version());
        }
        if (permanent) {
            records.add(StoredRecord.highestId(image.highestId()));
            versions.forEach(version -> erase(version.keys()));
            if (versions.size() == image.versions(subject, true).size()) {
                unset(Setting.Kind.CONFIG, subject);
                unset(Setting.Kind.MODE, subject);
            }
        }
    }

    private void setConfig(String subject, ObjectNode members) {
        requireWritable(subject);
        ObjectNode config =
                image.setting(Setting.Kind.CONFIG, subject).map(Setting::json).orElseGet(Json.MAPPER::createObjectNode);
        records.add(StoredRecord.setting(Setting.Kind.CONFIG, subject, config.setAll(members)));
    }

    private void setMode(String subject, String mode, boolean force) {
        if (mode.equals("IMPORT")
                && !force
                && !image.mode(subject).equals(mode)
                && !image.inScope(subject).allMatch(Version::deleted)) {
            throw RegistryError.NOT_PERMITTED.because("There are schemas already, so IMPORT mode needs force=true.");
        }
        records.add(StoredRecord.setting(
                Setting.Kind.MODE, subject, Json.MAPPER.createObjectNode().put("mode", mode)));
    }

    private void unset(Setting.Kind kind, String subject) {
        image.setting(kind, subject).ifPresent(setting -> erase(setting.keys()));
    }

    private void erase(Set<String> keys) {
        keys.forEach(key -> records.add(new StoredRecord(key, null)));
    }

    private void requireWritable(String subject) {
        if (image.mode(subject).startsWith("READONLY")) {
            throw RegistryError.NOT_PERMITTED.because("The mode is READONLY. Set it to READWRITE first.");
        }
    }
}
