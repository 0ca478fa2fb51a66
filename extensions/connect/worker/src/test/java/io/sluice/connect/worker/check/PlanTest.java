/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.connect.worker.check.Table.Trait;
import io.sluice.connect.worker.check.column.ColumnCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** From a catalog to statements, problems, warnings and snapshots. */
class PlanTest {
    private static final Publication NONE = new Publication("p", false, true, false, false, false, false);
    private static final Publication OWN = new Publication("p", true, true, false, false, true, false);
    private static final Publication FOREIGN = new Publication("p", true, false, false, false, true, false);
    private static final Publication SHARED = new Publication("p", true, true, false, false, true, true);
    private static final Table OLD = table("old", null, Trait.LISTED);
    private static final Table FRESH = table("fresh", null, Trait.UNPUBLISHED);
    private static final Table KEYLESS = table("keyless", null, Trait.UNPUBLISHED, Trait.NO_KEY, Trait.NO_IDENTITY);
    private static final Table ROOT = table("root", null, Trait.UNPUBLISHED, Trait.PARTITIONED);
    private static final Table LEAF = table("leaf", "s.root", Trait.UNPUBLISHED);

    @Test
    void aStoredSourceRunsAndCanBeChangedWithoutItsHarmfulTable() {
        Plan plan = plan(settings(), OWN, OLD, FRESH, KEYLESS);
        var check = new DatabaseCheck(settings(), Optional.of(settings()), plan);

        assertThat(plan.statements()).containsExactly("ALTER PUBLICATION p ADD TABLE s.fresh");
        assertThat(plan.leftOut()).containsExactly(KEYLESS);
        assertThat(check.problems()).isEmpty();
        assertThat(check.warnings()).singleElement().asString().startsWith("s.keyless has no primary key");
    }

    @Test
    void aFullIdentityIsNeitherAdvisedNorSetBesideAGeneratedColumn() {
        Table full = table("docs", null, Trait.UNPUBLISHED, Trait.GENERATED, Trait.FULL_IDENTITY, Trait.NO_IDENTITY);
        Table keyed = table("docs", null, Trait.UNPUBLISHED, Trait.GENERATED);

        for (Plan plan : List.of(
                plan(settings(), OWN, full), plan(settings(IdentityRules.SETTING + "=s.docs:FULL"), OWN, keyed))) {
            assertThat(plan.statements()).isEmpty();
            assertThat(plan.findings())
                    .map(Finding::line)
                    .singleElement()
                    .asString()
                    .contains("DEFAULT")
                    .doesNotContain("FULL");
        }
    }

    @Test
    void aListOfCheckedTablesReplacesThePublicationForAll() {
        var settings = settings("publication.autocreate.mode=", "table.include.list=s.f.*");

        assertThat(plan(settings, NONE, FRESH, KEYLESS).statements())
                .containsExactly("CREATE PUBLICATION p FOR TABLE s.fresh; " + NONE.markAsShared());
        assertThat(plan(settings, NONE).statements()).containsExactly("CREATE PUBLICATION p; " + NONE.markAsShared());
        assertThat(plan(settings, SHARED, OLD, FRESH).statements())
                .containsExactly("ALTER PUBLICATION p ADD TABLE s.fresh");
        assertThat(plan(settings, SHARED, OLD).followsNewTables()).isTrue();
        assertThat(plan(settings, OWN, OLD, FRESH).statements()).isEmpty();
    }

    @Test
    void namedTablesNeedNoSnapshotToBeListedAndTheHeartbeatIsPublishedToo() {
        var settings = settings(
                "publication.autocreate.mode=",
                "table.include.list=s.fresh",
                "snapshot.mode=no_data",
                "heartbeat.action.query=UPDATE s.beat SET at = now()");

        Plan plan = plan(settings, NONE, FRESH, table("beat", null, Trait.UNPUBLISHED));

        assertThat(plan.statements()).singleElement().asString().contains("FOR TABLE s.fresh, s.beat;");
        assertThat(plan.copied()).containsExactly(FRESH);
    }

    @Test
    void aParentWithoutAKeyIsPublishedOnlyForItsOwnTopic() {
        Table root = table("root", null, Trait.UNPUBLISHED, Trait.PARTITIONED, Trait.NO_KEY);

        assertThat(plan(settings(), NONE, root, LEAF).statements())
                .containsExactly("CREATE PUBLICATION p FOR TABLE s.leaf");
        assertThat(plan(settings(), NONE, root, LEAF).followsNewTables()).isTrue();
        assertThat(plan(settings("table.include.list=s.root"), NONE, root, LEAF).findings())
                .singleElement()
                .matches(finding -> finding.isNote() && finding.line().contains("will refuse updates"));
    }

    @Test
    void harmToATableThatIsNotSelectedIsAFault() {
        var settings = settings("table.include.list=s.old");
        var forAll = new Publication("p", true, true, true, false, true, false);

        var check = new DatabaseCheck(
                settings, Optional.of(settings), plan(settings, forAll, OLD, table("bad", null, Trait.NO_IDENTITY)));

        assertThat(check.faults()).singleElement().asString().contains("refuses to update or delete rows of s.bad");
        assertThat(check.notes()).singleElement().asString().contains("any later table");
    }

    @Test
    void anIdentityFromTheSettingsIsSetBeforeTheTableIsPublished() {
        var settings = settings("replica.identity.autoset.values=s.key.*:FULL");
        Table foreign = table("keyless", null, Trait.UNPUBLISHED, Trait.NO_IDENTITY, Trait.NOT_OWNED);

        assertThat(plan(settings, NONE, KEYLESS).statements())
                .containsExactly(
                        "ALTER TABLE s.keyless REPLICA IDENTITY FULL", "CREATE PUBLICATION p FOR TABLE s.keyless");
        assertThat(problems(settings, NONE, foreign)).hasSize(1);
        assertThat(problems(settings("replica.identity.autoset.values=s.*:FULL,.*:FULL"), NONE, KEYLESS))
                .hasSize(1);
    }

    @Test
    void theRuleForAnIndexGetsTheSyntaxOfPostgres() {
        var rules = new IdentityRules(new DebeziumSettings(Map.of(IdentityRules.SETTING, "s.keyless:INDEX by_code")));

        assertThat(rules.statement(KEYLESS)).contains("ALTER TABLE s.keyless REPLICA IDENTITY USING INDEX BY_CODE");
    }

    @Test
    void aPublicationForAllTablesIsCreatedOnlyIfAllHaveAnIdentity() {
        var settings = settings("publication.autocreate.mode=", "table.include.list=s.f.*", "snapshot.mode=no_data");

        assertThat(plan(settings, NONE, FRESH).statements()).containsExactly("CREATE PUBLICATION p FOR ALL TABLES");
        assertThat(problems(settings, NONE, FRESH)).isEmpty();
        assertThat(plan(settings, NONE, FRESH, KEYLESS).canStart()).isFalse();
        assertThat(problems(settings, NONE, FRESH, KEYLESS))
                .singleElement()
                .asString()
                .contains("s.keyless");
        assertThat(problems(settings, OWN, FRESH, KEYLESS)).isEmpty();
    }

    @Test
    void whatIsHarmlessIsRefusedOnlyIfTheTableWasNamed() {
        assertThat(problems(settings("table.include.list=s.later,s.fresh"), FOREIGN, FRESH))
                .isEmpty();
        assertThat(problems(settings("skipped.operations=u,d"), NONE, KEYLESS)).isEmpty();
        assertThat(problems(settings("sluice.check.tables=s.later,s.fresh"), FOREIGN, FRESH))
                .hasSize(2);
    }

    @Test
    void aSettingMayNotTakeTheIdentityAway() {
        var changed = settings("replica.identity.autoset.values=s.*:NOTHING");

        assertThat(new DatabaseCheck(changed, Optional.of(settings()), plan(changed, OWN, OLD)).problems())
                .hasSize(1);
        assertThat(problems(settings("replica.identity.autoset.values=s.*:DEFAULT"), NONE, FRESH))
                .isEmpty();
    }

    @Test
    void eachRowOfAPartitionedTableHasOneTopic() {
        assertThat(plan(settings(), NONE, ROOT, LEAF).leftOut()).containsExactly(ROOT);
        assertThat(plan(settings("publish.via.partition.root=true"), NONE, ROOT, LEAF)
                        .leftOut())
                .containsExactly(LEAF);
        assertThat(plan(settings("table.include.list=s.root"), NONE, ROOT, LEAF).statements())
                .containsExactly("CREATE PUBLICATION p FOR TABLE s.root WITH (publish_via_partition_root = true)");
        assertThat(problems(settings("table.include.list=s.root", "sluice.check=true"), OWN, ROOT, LEAF))
                .singleElement()
                .asString()
                .contains("ALTER PUBLICATION p SET");
    }

    @Test
    void noParentBringsAnUncheckedTableIntoThePublication() {
        Table harmful = table("bad", "s.root", Trait.UNPUBLISHED, Trait.NO_IDENTITY);
        Table inherited = table("base", null, Trait.UNPUBLISHED, Trait.INHERITED);

        assertThat(plan(settings(), OWN, ROOT, LEAF, harmful, inherited).statements())
                .containsExactly("ALTER PUBLICATION p ADD TABLE s.leaf, ONLY s.base");
    }

    @Test
    void aTableThatLeavesTheListLeavesThePublication() {
        assertThat(plan(settings("table.exclude.list=S.OLD"), OWN, OLD, FRESH).statements())
                .endsWith("ALTER PUBLICATION p DROP TABLE s.old");
    }

    @Test
    void tablesMayNotShareATopic() {
        Table[] tables = {table("客户", null), table("订单", null)};
        String remedy = "topic.naming.strategy=io.debezium.schema.SchemaUnicodeTopicNamingStrategy";

        assertThat(problems(settings(), OWN, tables)).singleElement().asString().endsWith(remedy);
        assertThat(problems(settings(remedy), OWN, tables)).isEmpty();
        assertThat(plan(settings("transforms=route"), OWN, tables[0], table("订单", null, Trait.UNPUBLISHED))
                        .copied())
                .hasSize(2);
    }

    @Test
    void aTableWithoutAKeyIsNamedIfItsRowsLoseTheirEnvelopes() {
        var tables = List.of(OLD, table("bag", null, Trait.NO_KEY), table("named", null, Trait.NO_KEY));
        var flattening = settings(
                "transforms=a",
                "transforms.a.type=ExtractNewRecordState",
                "skipped.operations=t",
                "message.key.columns=s.other:a,b;s.nam.*:id");

        assertThat(TableCheck.findings(flattening, tables))
                .singleElement()
                .asString()
                .contains("a copy of s.bag can");
        assertThat(TableCheck.findings(settings(), tables)).isEmpty();
    }

    @Test
    void aListOfTablesMatchesOnlyThese() {
        var list = new NameList(NameList.of(List.of(OLD, table("a+, $\\", null), table("客户", null))));

        assertThat(Stream.of("s.old", "s.OLD", "sxold", "s.a+, $\\", "s.aa", "s.客户")
                        .filter(list::matches))
                .containsExactly("s.old", "s.a+, $\\", "s.客户");
    }

    @Test
    void onlyATableThatWasNotFollowedFromItsFirstRowNeedsASnapshot() {
        var before = settings("table.exclude.list=s.excluded");
        Table interrupted = table("interrupted", null, Trait.LISTED);
        Coverage coverage = Coverage.of(before, plan(before, OWN, OLD, interrupted), List.of(interrupted));
        Table excluded = table("excluded", null);
        Table byHand = table("by_hand", null, Trait.LISTED);

        Plan now = plan(settings(), OWN, OLD, table("followed", null), interrupted, excluded, byHand, FRESH);

        assertThat(coverage.incomplete(settings(), now)).containsExactly(interrupted, excluded, byHand, FRESH);
        assertThat(coverage.incomplete(settings("snapshot.mode=no_data"), now)).isEmpty();
    }

    @Test
    void anAddedTableWithoutASnapshotIsAnnounced() {
        var settings = settings("snapshot.mode=no_data");
        var check = new DatabaseCheck(
                settings, Optional.of(settings("table.include.list=s.old")), plan(settings, OWN, OLD, FRESH));

        check.checkAdded(() -> true);

        assertThat(check.warnings()).singleElement().asString().startsWith("no snapshot is taken of s.fresh,");
    }

    @Test
    void aStoredSourceCanBeChangedAlthoughItsColumnsCannotBeChecked() throws SQLException {
        record HiddenColumns(Connection connection, Plan plan) implements SourceDatabase {
            @Override
            public List<ColumnCheck.Finding> checkColumns(List<String> tables) throws SQLException {
                throw new SQLException("permission denied");
            }
        }
        var database = new HiddenColumns(null, plan(settings(), OWN, OLD));
        var stored = new DatabaseCheck(settings("skipped.operations=t"), Optional.of(settings()), database.plan());
        var created = new DatabaseCheck(settings("sluice.check=true"), Optional.empty(), database.plan());

        stored.examine(database);
        created.examine(database);

        assertThat(stored.problems()).isEmpty();
        assertThat(stored.warnings()).hasSize(1).isEqualTo(created.problems());
    }

    private static Table table(String name, String parent, Trait... traits) {
        return new Table("s", "s." + name, "s." + name, parent, Set.of(traits));
    }

    private static DebeziumSettings settings(String... pairs) {
        Map<String, String> all =
                new HashMap<>(Map.of("connector.class", "Postgres", "publication.autocreate.mode", "filtered"));
        Stream.of(pairs).map(pair -> pair.split("=", 2)).forEach(pair -> all.put(pair[0], pair[1]));
        return new DebeziumSettings(all);
    }

    private static Plan plan(DebeziumSettings settings, Publication publication, Table... tables) {
        return PublicationPlanner.plan(settings, publication, List.of(tables));
    }

    private static List<String> problems(DebeziumSettings settings, Publication publication, Table... tables) {
        return new DatabaseCheck(settings, Optional.empty(), plan(settings, publication, tables)).problems();
    }
}
