/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sluice.connectors.Records;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class NotesTest {
    private static final SourceTable EU = new SourceTable("eu.users", "eu.users", "eu", "users");
    private static final SourceTable US = new SourceTable("us.users", "us.users", "us", "users");

    private final MemoryStore store = new MemoryStore();
    private final Map<String, String> shown = new HashMap<>();

    @Test
    void aSecondSourceWaitsAlsoInAnotherTaskAndLeavesTheFirstAlone() {
        claim(task(), EU);

        assertThatThrownBy(() -> claim(task(), US))
                .isInstanceOf(TableProblem.class)
                .hasMessageContainingAll("eu.users", "us.users");
        assertThatThrownBy(() -> claim(task(), new SourceTable(EU.topic(), EU.topic(), "eu", "other")))
                .hasMessageContaining("own topic");
        assertThat(task().isOnlySource(EU, "users")).isTrue();
    }

    @Test
    void aSettingMergesSources() {
        claim(task(), EU);
        claim(task("merge.enabled"), US);

        assertThat(shown).isEmpty();
        assertThat(task().isOnlySource(EU, "users")).isFalse();
    }

    @Test
    void aStoredConnectorOnlyWarns() {
        claim(task("sluice.user"), EU);
        claim(task("sluice.user"), US);

        assertThat(shown.values()).singleElement().asString().contains("overwrite each other");
    }

    @Test
    void aWarningOutlastsItsTaskUntilItIsDeleted() {
        task("sluice.user").keepRows(keyless(0, 0), EU, "index users", "it must");
        Notes next = task();
        next.reload();
        assertThat(shown).hasSize(1);

        store.remove(Map.of("kind", "warning"));
        next.reload();

        assertThat(shown).isEmpty();
    }

    @Test
    void withoutItsStoreATaskSaysSoAndRefusesATruncate() {
        store.allowed = false;
        Notes task = accepting("all");
        claim(task, EU);

        assertThat(shown).containsOnlyKeys(NoteStore.NAME);
        assertThat(task.isOnlySource(EU, "users")).isFalse();
        assertThatThrownBy(() -> claim(task, US)).isInstanceOf(TableProblem.class);
        assertThatThrownBy(() -> task.keepRows(keyless(0, 0), EU, "index users", "it must"))
                .isInstanceOf(Refusal.class);
    }

    @Test
    void aChangeOfColumnsIsAnnouncedOnceAlsoByAnotherTask() {
        var warnings = new ArrayList<String>();
        for (String row : List.of("{'a':1,'b':1}", "{'a':1,'c':null}", "{'a':2,'c':2}")) {
            var task = new SourceColumns(store, "copy", warnings::add);
            task.see(EU, "users", Records.envelope("mysql", "d", "1", null));
            task.see(EU, "users", Records.envelope("mysql", "c", "1", row));
            task.see(US, "users", Records.envelope("mongodb", "c", "1", row));
            assertThat(task.topics("users")).containsOnly(EU.topic(), US.topic());
        }

        assertThat(warnings).singleElement().asString().contains("eu.users", "columns b, c.");
    }

    @Test
    void aChangeOfTheKeyIsAnnouncedOnceAlsoByAnotherTask() {
        var warnings = new ArrayList<String>();
        for (String key : List.of("{'a':1}", "{'a':1,'b':1}", "{'a':2,'b':1}")) {
            new SourceColumns(store, "copy", warnings::add)
                    .see(EU, "users", Records.envelope("mysql", "c", key, "{'a':1,'b':1}"));
        }

        assertThat(warnings).singleElement().asString().contains("keep their ids", "eu.users", "columns b.");
    }

    @Test
    void aClaimWithoutColumnsNamesItsTopic() {
        claim(task(), EU);
        String connector = store.find(Map.of()).get(0).text("connector");

        assertThat(new SourceColumns(store, connector, line -> {}).topics("users"))
                .containsOnly(EU.topic());
    }

    @Test
    void aTopicThatWasCreatedAgainIsAnnouncedButARepeatIsNot() {
        Notes task = task();
        task.checkPosition(keyless(0, 100), "log");
        task.checkPosition(keyless(1, 101), "log");
        task.checkPosition(keyless(0, 100), "log");
        task.checkPosition(keyless(0, 200), "other");
        assertThat(shown).isEmpty();

        assertThatThrownBy(() -> task().checkPosition(keyless(0, 200), "log")).isInstanceOf(TableProblem.class);
        accepting("all").checkPosition(keyless(0, 200), "log");

        assertThat(shown.values()).singleElement().asString().contains("topic named events was written to log");
    }

    @Test
    void eachTruncateWaitsForItsOwnConsent() {
        String id = catchThrowable(() -> task().keepRows(keyless(7, 0), EU, "index users", "it must"))
                .getMessage()
                .replaceFirst(".*add (\\w+) to the setting accepted.differences", "$1");
        assertThat(shown).isEmpty();

        accepting(id).keepRows(keyless(7, 0), EU, "index users", "it must");

        assertThat(shown).hasSize(1);
        assertThatThrownBy(() -> accepting(id).keepRows(keyless(8, 0), EU, "index users", "it must"))
                .isInstanceOf(TableProblem.class);
        task(Map.of("truncate.enabled", "false")).keepRows(keyless(8, 0), EU, "index users", "it must");
    }

    private static SinkRecord keyless(long offset, long timestamp) {
        return new SinkRecord("events", 0, null, null, null, Map.of(), offset, timestamp, TimestampType.CREATE_TIME);
    }

    private Notes task(String... flags) {
        var values = new HashMap<String, String>();
        Stream.of(flags).forEach(flag -> values.put(flag, "true"));
        return task(values);
    }

    private Notes accepting(String ids) {
        return task(Map.of("accepted.differences", ids));
    }

    private Notes task(Map<String, String> values) {
        shown.clear();
        return new Notes(
                store,
                new Settings(DocumentSinkConnector.define(new ConfigDef()), values),
                (subject, line) -> shown.compute(subject, (same, earlier) -> line));
    }

    private static void claim(Notes task, SourceTable source) {
        task.claim(source, "users", false, "Rename one");
    }

    private static final class MemoryStore implements NoteStore {
        private final Set<Note> notes = new HashSet<>();
        private boolean allowed = true;

        @Override
        public boolean add(Note note) {
            if (allowed) {
                notes.add(note);
            }
            return allowed;
        }

        @Override
        public List<Note> find(Map<String, String> values) {
            return notes.stream()
                    .filter(note -> values.keySet().stream()
                            .allMatch(name -> note.text(name).equals(values.get(name))))
                    .toList();
        }

        @Override
        public void remove(Map<String, String> values) {
            find(values).forEach(notes::remove);
        }
    }
}
