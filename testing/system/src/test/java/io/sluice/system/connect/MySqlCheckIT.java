/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.clients.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Bad input for {@code sluice connect create --from mysql://}, and added tables, with a real MySQL. */
@Tag("connect")
@Tag("soak")
class MySqlCheckIT {
    private static MySql mysql;
    private static OwnConnectors sluice;
    private static String server;

    @BeforeAll
    static void start(@TempDir Path database, @TempDir Path data) throws IOException {
        mysql = new MySql(database);
        mysql.sql("mysql", """
                CREATE USER ann IDENTIFIED BY '%s';
                GRANT SELECT, RELOAD, SHOW DATABASES, REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO ann;
                CREATE DATABASE shop;
                CREATE TABLE shop.stock (item varchar(9) PRIMARY KEY, price decimal(5, 2));
                """.formatted(OwnConnectors.PASSWORD));
        sluice = new OwnConnectors(data, "mysql");
        server = "mysql://ann@127.0.0.1:" + mysql.port();
    }

    @AfterAll
    static void stop() {
        try {
            sluice.close();
        } finally {
            mysql.close();
        }
    }

    @Test
    void eachProblemIsOneLine() {
        assertThat(refused(OwnConnectors.PASSWORD, server + "/shop?sslMode=REQUIRED", "--tables", "stock,stok"))
                .isEqualTo("sluice: the table shop.stok does not exist, or ann may not read it\n");
        assertThat(refused(OwnConnectors.PASSWORD, server + "/shp"))
                .isEqualTo("sluice: the database has no table or does not exist, or ann may not read it\n");
        assertThat(refused("wrong-word", server + "/shop"))
                .startsWith("sluice: cannot connect to 127.0.0.1:")
                .contains("Access denied")
                .hasLineCount(1);
    }

    @Test
    void addedTablesGetTheirSnapshotEvenIfItIsEmpty() {
        // Given
        mysql.sql("shop", """
                INSERT INTO stock VALUES ('apples', 1);
                CREATE TABLE blank (id int PRIMARY KEY);
                CREATE DATABASE other;
                CREATE TABLE other.later (id int);
                INSERT INTO other.later VALUES (1), (1);""");
        sluice.create("shop", "--from", server + "/shop", "--tables", "stock");
        sluice.read("shop.shop.stock", 1);

        // When
        Command.Result added = sluice.node.sluice("connect", "configure", "shop", "--add-tables", "other.later");
        assertThat(added.errors()).contains("other.later has no primary key");
        sluice.read("shop.other.later", 2);
        assertThat(sluice.node
                        .sluice("connect", "configure", "shop", "--add-tables", "shop.blank")
                        .errors())
                .isEmpty();
        mysql.sql("shop", "UPDATE stock SET price = 2; INSERT INTO other.later VALUES (2)");

        // Then
        assertOperations("shop.other.later", "r", "r", "c");
        assertOperations("shop.shop.stock", "r", "u");
        mysql.sql("shop", "INSERT INTO blank VALUES (1)");
        assertOperations("shop.shop.blank", "c");
    }

    @Test
    void aServerThatLogsPartsOfJsonIsRefused() {
        mysql.sql("mysql", """
                CREATE DATABASE parts;
                CREATE TABLE parts.notes (id int PRIMARY KEY, doc json);
                SET GLOBAL binlog_row_value_options = PARTIAL_JSON;""");
        try {
            assertThat(refused(OwnConnectors.PASSWORD, server + "/parts")).contains("PARTIAL_JSON", "parts.notes");
        } finally {
            mysql.sql("mysql", "SET GLOBAL binlog_row_value_options = ''");
        }
    }

    @Test
    void aUniqueColumnIsAKeyOnlyWithoutNull() {
        mysql.sql("mysql", """
                CREATE DATABASE keyed;
                CREATE TABLE keyed.loose (code int UNIQUE);
                CREATE TABLE keyed.firm (code int NOT NULL UNIQUE);""");

        Command.Result created = sluice.tryCreate(
                OwnConnectors.PASSWORD,
                "keyed",
                "--from",
                server + "/keyed",
                "transforms=flat",
                "transforms.flat.type=io.debezium.transforms.ExtractNewRecordState");

        assertThat(created.errors())
                .contains("a copy of keyed.loose can gain a row")
                .doesNotContain("firm");
    }

    @Test
    void cascadesAndRareValuesAreNamed() {
        mysql.sql("mysql", """
                CREATE DATABASE tree;
                USE tree;
                CREATE TABLE parent (id int PRIMARY KEY, born datetime);
                CREATE TABLE child (id int PRIMARY KEY, born datetime, Follows int, holds int,
                    FOREIGN KEY (follows) REFERENCES parent (id) ON DELETE CASCADE,
                    FOREIGN KEY (holds) REFERENCES parent (id));""");

        Command.Result created = sluice.tryCreate(OwnConnectors.PASSWORD, "tree", "--from", server + "/tree");

        assertThat(created.errors())
                .contains("tree.child.Follows: a copy may miss", "tree.child.born, tree.parent.born: the snapshot")
                .doesNotContain("holds");
    }

    @ParameterizedTest
    @EnumSource
    void aChangeArrivesWholeAlthoughItsTaskFailsInTheMiddle(InterruptedChange change) {
        String name = change.database();
        mysql.sql("mysql", "CREATE DATABASE " + name);
        mysql.sql(name, InterruptedChange.TABLE);
        List<String> arguments = new ArrayList<>(List.of(name, "--from", server + "/" + name));
        change.settings().forEach((key, value) -> arguments.add(key + "=" + value));
        sluice.create(arguments.toArray(String[]::new));

        change.assertThatEachRecordArrivesOnce(sluice, name, name + "." + name + ".t", sql -> mysql.sql(name, sql));
    }

    private static void assertOperations(String topic, String... operations) {
        assertThat(sluice.read(topic, operations.length))
                .extracting(record ->
                        ConnectNode.JSON.readTree(record.value()).path("op").asText())
                .containsExactly(operations);
    }

    private static String refused(String password, String url, String... more) {
        Command.Result result = ConnectNode.command("connect", "create", "bad", "--from", url)
                .with("--bootstrap", sluice.node.bootstrap())
                .with(more)
                .tryRun(password + "\n");
        assertThat(result.exitCode()).as("%s", result).isOne();
        return result.errors();
    }
}
