/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A missing key, a missing partition and a changed type concern a whole table, so the jdbc sink refuses nothing. */
abstract class WholeTableCases extends TableChangeCases {
    @Test
    void aChangeWithoutAKeyFindsOneEqualRowOrWaits() {
        sql("copy", "CREATE TABLE bag (word varchar(9), n int, doc json)");
        sluice.createTopics("bag");
        String row = "{'word':'%s','n':%d,'doc':'[1]'}";
        for (String word : new String[] {"A", "a", "a", "a"}) {
            sendKeyless("c", null, row.formatted(word, null));
        }
        sendKeyless("u", row.formatted("a", null), row.formatted("b", 1));
        sendKeyless("d", row.formatted("a", null), null);
        sendKeyless("u", row.formatted("c", 1), row.formatted("c", 2));

        createSink("bag", "bag");

        assertThat(awaitProblem("has no row that equals")).contains("bag-0@6");
        String rows = "SELECT word, coalesce(n, 0) FROM bag ORDER BY ascii(word)";
        expect(rows, "A|0", "a|0", "b|1");
        sql("copy", "INSERT INTO bag VALUES ('c', 1, '[1]')");
        restart("bag");
        expect(rows, "A|0", "a|0", "b|1", "c|2");
    }

    @Test
    void aPartitionAndAnotherTypeAreWaitedFor() {
        sql(
                "copy",
                "CREATE TABLE parts (id int PRIMARY KEY, price decimal(4, 2), day date) PARTITION BY RANGE (id)"
                        + (isMySql() ? " (PARTITION low VALUES LESS THAN (0))" : ""));
        sluice.createTopics("parts");
        send("parts", "s.parts", "c", 1, ",'price':null,'day':null");
        send("parts", "s.parts", "c", 2, ",'price':null,'day':'2024-13-01 '");
        send("parts", "s.parts", "c", 3, ",'price':'free','day':'soon'");

        createSink("parts", "parts");

        runStatement("parts has no partition");
        for (String column : new String[] {"price", "day"}) {
            assertThat(awaitProblem("parts." + column + " cannot read")).doesNotContain("free", "soon");
            sql(
                    "copy",
                    "ALTER TABLE parts " + (isMySql() ? "MODIFY " + column : "ALTER " + column + " TYPE") + " text");
            restart("parts");
        }
        expect("SELECT id FROM parts ORDER BY id", "1", "3");
    }

    private void sendKeyless(String operation, String before, String after) {
        sluice.send(
                "bag",
                null,
                "{'op':'%s','source':{'connector':'postgresql'},'before':%s,'after':%s}"
                        .formatted(operation, before, after));
    }
}
