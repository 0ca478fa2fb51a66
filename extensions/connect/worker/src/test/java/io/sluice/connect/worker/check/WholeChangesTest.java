/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.junit.jupiter.api.Test;

class WholeChangesTest {
    private static final Schema ENVELOPE =
            SchemaBuilder.struct().field("op", Schema.STRING_SCHEMA).build();

    enum Change {
        UPDATE,
        DELETE,
        NEW_KEY
    }

    enum Connector {
        POSTGRES("Postgres", "t", true),
        POSTGRES_WITHOUT_INSERTS("Postgres", "t, c", false),
        MYSQL_WITHOUT_INSERTS("MySql", "c", true);

        final String type;
        final String skipped;
        final boolean sendsNewKeys;

        Connector(String type, String skipped, boolean sendsNewKeys) {
            this.type = type;
            this.skipped = skipped;
            this.sendsNewKeys = sendsNewKeys;
        }
    }

    @Property
    void eachChangeIsReturnedWholeAsSoonAsItIsComplete(
            @ForAll @Size(max = 12) List<Change> changes,
            @ForAll @Size(max = 30) List<@IntRange(max = 4) Integer> pollSizes,
            @ForAll Connector connector,
            @ForAll boolean tombstones)
            throws InterruptedException {
        List<SourceRecord> log = new ArrayList<>();
        List<Integer> ends = new ArrayList<>(List.of(0));
        for (Change change : changes) {
            log.addAll(records(change, ends.size(), tombstones, connector.sendsNewKeys));
            ends.add(log.size());
        }
        var task = new Debezium();
        var whole = new WholeChanges(
                task,
                new DebeziumSettings(Map.of(
                        "connector.class", connector.type,
                        "skipped.operations", connector.skipped,
                        "tombstones.on.delete", Boolean.toString(tombstones))));
        List<SourceRecord> returned = new ArrayList<>();

        int read = 0;
        for (int size : pollSizes) {
            int next = Math.min(read + size, log.size());
            task.next = next == read ? null : log.subList(read, next);
            read = next;
            returned.addAll(whole.poll());

            int complete = ends.stream().filter(end -> end <= next).reduce(0, Math::max);
            assertThat(returned).isEqualTo(log.subList(0, complete));
        }
    }

    @Test
    void aChangeThatDebeziumRepeatsAfterAnErrorIsReturnedOnce() throws InterruptedException {
        List<SourceRecord> change = records(Change.NEW_KEY, 1, true, true);
        var task = new Debezium();
        var whole = new WholeChanges(task, new DebeziumSettings(Map.of()));
        task.next = change.subList(0, 2);
        assertThat(whole.poll()).isEmpty();

        task.fails = true;
        assertThatThrownBy(whole::poll).isInstanceOf(RetriableException.class);
        task.fails = false;
        task.next = change;

        assertThat(whole.poll()).isEqualTo(change);
    }

    private static List<SourceRecord> records(Change change, int position, boolean tombstones, boolean newKeys) {
        if (change == Change.UPDATE) {
            return List.of(record("u", position));
        }
        List<SourceRecord> records = new ArrayList<>(Stream.of("d", null)
                .limit(tombstones ? 2 : 1)
                .map(operation -> record(operation, position))
                .toList());
        if (change == Change.NEW_KEY) {
            records.forEach(record -> record.headers().addInt("__debezium.newkey", 2));
            if (newKeys) {
                records.add(record("c", position));
            }
        }
        return records;
    }

    /** A tombstone has no operation. */
    private static SourceRecord record(String operation, int position) {
        Struct value = operation == null ? null : new Struct(ENVELOPE).put("op", operation);
        return new SourceRecord(Map.of(), Map.of("lsn", position), "stock", null, value);
    }

    private static final class Debezium extends SourceTask {
        List<SourceRecord> next;
        boolean fails;

        @Override
        public List<SourceRecord> poll() {
            if (fails) {
                throw new RetriableException("The connection is lost");
            }
            return next;
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> settings) {}

        @Override
        public void stop() {}
    }
}
