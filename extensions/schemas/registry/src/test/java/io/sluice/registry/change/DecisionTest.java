/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.metrics.Meters;
import io.sluice.registry.store.RegistryImage;
import io.sluice.registry.store.RegistryLimits;
import io.sluice.registry.store.SavedSchemas;
import io.sluice.registry.store.Setting;
import io.sluice.registry.store.StoredRecord;
import io.sluice.registry.store.Version;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.RegistryException;
import io.sluice.schemas.Json;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecisionTest {
    private final List<StoredRecord> log = new ArrayList<>();
    private int restores;
    private RegistryImage image = RegistryImage.EMPTY;

    @Test
    void eachRestoreWithoutSavedSchemasHasItsOwnIds() {
        restores = 1;
        assertThat(carryOut(register("a", "x"))).containsExactly(1, 1_010_000_001);
        assertThat(carryOut(register("a", "y"))).containsExactly(2, 1_010_000_002);

        image = RegistryImage.EMPTY;
        restores = 2;
        assertThat(carryOut(register("a", "z"))).containsExactly(1, 1_020_000_001);
    }

    @Test
    void aBackupHasDeletedVersionsReferencesSettingsAndTheHighestId() throws IOException {
        carryOut(register("a", "x"));
        carryOut(register("b", "y", new Reference("name", "a", 1)));
        carryOut(register("gone", "z"));
        carryOut(new Change.DeleteSubject("b", false));
        carryOut(new Change.DeleteSubject("gone", false));
        carryOut(new Change.DeleteSubject("gone", true));
        carryOut(new Change.SetConfig("a", Json.MAPPER.createObjectNode().put("compatibilityLevel", "FULL")));
        carryOut(new Change.SetMode("", "READONLY", false));
        RegistryImage lost = image;
        SavedSchemas saved = SavedSchemas.decode(SavedSchemas.of(lost, false).encode());

        image = RegistryImage.EMPTY;
        carryOut(new Change.Restore(saved.records()));
        carryOut(new Change.Restore(saved.records()));

        assertThat(image.inScope("")).containsExactlyElementsOf(lost.inScope("").toList());
        assertThat(image.config("a").json()).isEqualTo(lost.config("a").json());
        assertThat(image.mode("a")).isEqualTo("READONLY");
        assertThat(saved.highestId()).isEqualTo(3);
    }

    @Test
    void recordsHaveTheFormatOfOtherRegistries() {
        carryOut(register("s", "x"));
        carryOut(new Change.SetMode(Setting.GLOBAL, "READWRITE", false));
        carryOut(new Change.DeleteSubject("s", false));
        carryOut(new Change.DeleteSubject("s", true));

        assertThat(log.stream().map(record -> record.key() + " " + record.value()))
                .containsExactlyElementsOf("""
                {"keytype":"SCHEMA","subject":"s","version":1,"magic":1} {"subject":"s","version":1,"id":1,"schemaType":"AVRO","schema":"x","deleted":false}
                {"keytype":"MODE","magic":0} {"mode":"READWRITE"}
                {"keytype":"DELETE_SUBJECT","subject":"s","magic":0} {"subject":"s","version":1}
                {"keytype":"NOOP","magic":0} {"highestId":1}
                {"keytype":"SCHEMA","subject":"s","version":1,"magic":1} null
                """.lines().toList());
    }

    @Test
    void aForeignRecordKeepsItsMembersAndGetsATombstoneWithItsOwnKey() {
        log.add(new StoredRecord(
                "{\"subject\": \"s\", \"version\": 1, \"magic\": 0, \"keytype\": \"SCHEMA\"}",
                "{\"id\":4,\"schema\":\"x\",\"team\":\"a\"}"));
        compactAndReload();
        carryOut(new Change.DeleteVersion("s", 1, false));
        assertThat(log.get(1).value()).contains("\"team\":\"a\"");

        carryOut(new Change.DeleteVersion("s", 1, true));

        compactAndReload();
        assertThat(log).containsExactly(StoredRecord.highestId(4));
    }

    @Test
    void clearingASubjectForgetsOnlyItsDeletedVersions() {
        carryOut(register("s", "x"));
        carryOut(new Change.DeleteSubject("s", false));
        carryOut(register("s", "y"));

        image = new StoredRecord("{\"keytype\":\"CLEAR_SUBJECT\",\"subject\":\"s\"}", "{}").applyTo(image);

        assertThat(image.versions("s", true)).extracting(Version::version).containsExactly(2);
    }

    @Test
    void aSchemaThatWasCheckedAgainstAnEarlierStateIsRefused() {
        Change late = register("s", "x");
        Change unrelated = register("t", "x");

        carryOut(register("s", "y"));

        assertThatThrownBy(() -> carryOut(late)).matches(failure -> RegistryException.is(failure, RegistryError.STALE));
        assertThat(carryOut(unrelated)).containsExactly(1, 2);
    }

    @Test
    void aDeletedVersionThatIsReferencedStaysWhenItsSchemaIsRegisteredAgain() {
        carryOut(register("part", "x"));
        carryOut(register("whole", "y", new Reference("P", "part", 1)));
        carryOut(new Change.DeleteSubject("whole", false));
        carryOut(new Change.DeleteSubject("part", false));

        carryOut(register("part", "x"));

        assertThat(image.versions("part", true)).extracting(Version::version).containsExactly(1, 2);
    }

    @Test
    void importingADeletedVersionAgainRestoresIt() {
        carryOut(register("s", "x"));
        carryOut(new Change.DeleteSubject("s", false));
        carryOut(new Change.SetMode("s", "IMPORT", false));
        var source = new SchemaSource(SchemaType.AVRO, "x", List.of());

        carryOut(new Change.Register(
                "s", source, Json.MAPPER.createObjectNode(), 1, 1, image.fingerprint("s", List.of())));

        compactAndReload();
        assertThat(image.versions("s", false)).extracting(Version::version).containsExactly(1);
    }

    @Test
    void aSubjectThatRefersToItselfCanBeDeleted() {
        carryOut(register("s", "x"));
        carryOut(register("s", "y", new Reference("P", "s", 1)));

        assertThat(carryOut(new Change.DeleteSubject("s", false))).containsExactly(1, 2);
    }

    @Test
    void idsDoNotWrapAround() {
        image = StoredRecord.highestId(Integer.MAX_VALUE).applyTo(image);

        assertThatThrownBy(() -> carryOut(register("s", "x"))).hasMessageContaining("No number is left");
    }

    @Test
    void aForeignDeletionSparesLaterVersions() {
        carryOut(register("s", "x"));
        carryOut(register("s", "y"));

        image = StoredRecord.deleteSubject("s", 1).applyTo(image);

        assertThat(image.versions("s", false)).extracting(Version::version).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE_SUBJECT", "CLEAR_SUBJECT"})
    void theTombstoneOfADeletionDeletesNothing(String type) {
        carryOut(register("s", "x"));
        carryOut(new Change.DeleteSubject("s", false));
        carryOut(register("s", "y"));

        image = new StoredRecord("{\"keytype\":\"" + type + "\",\"subject\":\"s\"}", null).applyTo(image);

        assertThat(image.versions("s", true)).extracting(Version::deleted).containsExactly(true, false);
    }

    @Test
    void compactionChangesNoStateAndNoIdIsGivenTwice() {
        Random random = new Random(Seed.get());
        Map<Integer, String> texts = new HashMap<>();
        for (int step = 0; step < 1000; step++) {
            String subject = "s" + random.nextInt(2);
            String text = "t" + random.nextInt(6);
            try {
                switch (random.nextInt(4)) {
                    case 0 ->
                        assertThat(texts.computeIfAbsent(
                                        carryOut(register(subject, text)).get(1), id -> text))
                                .isEqualTo(text);
                    case 1 -> carryOut(new Change.DeleteVersion(subject, 1 + random.nextInt(3), random.nextBoolean()));
                    default -> carryOut(new Change.DeleteSubject(subject, random.nextBoolean()));
                }
            } catch (RegistryException refused) {
                assertThat(refused.error().code() / 100).isEqualTo(404);
            }
            RegistryImage before = image;
            compactAndReload();
            assertThat(image.inScope(Setting.GLOBAL).toList())
                    .isEqualTo(before.inScope(Setting.GLOBAL).toList());
            assertThat(image.size()).isEqualTo(before.size());
        }
        assertThat(texts).hasSizeGreaterThan(50);
    }

    @Test
    void theRegistryHolds100000VersionsAnd64Mebibytes() {
        var limits = new RegistryLimits(BrokerSettings.defaults(), new Meters(new SimpleMeterRegistry(), 1));
        RegistryImage many = RegistryImage.EMPTY;
        for (int id = 1; id <= 100_000; id++) {
            many = stored(id, "x").applyTo(many);
        }
        RegistryImage large = RegistryImage.EMPTY;
        for (int id = 1; id <= 8; id++) {
            long overhead = stored(id, "").applyTo(RegistryImage.EMPTY).size();
            large = stored(id, "x".repeat((8 << 20) - (int) overhead)).applyTo(large);
        }

        Map.of("versions.max", many, "total.max.bytes", large).forEach((limit, full) -> {
            limits.requireRoom(full);
            assertThatThrownBy(() -> limits.requireRoom(stored(100_001, "").applyTo(full)))
                    .hasMessageContaining(limit);
        });
    }

    private static StoredRecord stored(int id, String text) {
        return new StoredRecord(
                "{\"keytype\":\"SCHEMA\",\"subject\":\"s\",\"version\":" + id + "}",
                "{\"id\":" + id + ",\"schema\":\"" + text + "\"}");
    }

    private Change register(String subject, String text, Reference... references) {
        return new Change.Register(
                subject,
                new SchemaSource(SchemaType.AVRO, text, List.of(references)),
                Json.MAPPER.createObjectNode(),
                -1,
                -1,
                image.fingerprint(subject, List.of(references)));
    }

    private List<Integer> carryOut(Change change) {
        Decision decision = new Decision(image, restores, change);
        log.addAll(decision.records());
        image = decision.after();
        return decision.result();
    }

    private void compactAndReload() {
        Map<String, StoredRecord> newest = new LinkedHashMap<>();
        for (StoredRecord record : log) {
            newest.remove(record.key());
            newest.put(record.key(), record);
        }
        log.clear();
        newest.values().stream().filter(record -> record.value() != null).forEach(log::add);
        image = RegistryImage.EMPTY;
        log.forEach(record -> image = record.applyTo(image));
    }
}
