/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("connect")
@Tag("soak")
class MySqlSinkIT extends WholeTableCases {
    private MySql mysql;

    @BeforeAll
    void start(@TempDir Path database, @TempDir Path data) throws IOException {
        mysql = new MySql(database);
        sql("mysql", "CREATE DATABASE shop; CREATE DATABASE copy;");
        sql("mysql", "CREATE USER sluice IDENTIFIED BY '" + OwnConnectors.PASSWORD + "'; GRANT ALL ON *.* TO sluice");
        sluice = new OwnConnectors(data, "jdbc --with mysql", "mysql");
        startSink("mysql-types.sql");
    }

    @AfterAll
    void stop() {
        try {
            sluice.close();
        } finally {
            mysql.close();
        }
    }

    @Test
    void anEnumThatLacksALabelWithAQuoteIsWaitedFor() {
        sql("shop", "CREATE TABLE patient (id int PRIMARY KEY, day text); INSERT INTO patient VALUES (1, 'it''s')");
        sql("copy", "CREATE TABLE patient (id int PRIMARY KEY, day enum('a b'))");
        sluice.createTopics("patient.shop.patient");
        sluice.create("patient", "--from", url("shop"), "--tables=patient", "--format=avro");
        String avro = "io.sluice.connect.worker.converter.SchemaConverter";
        createSink("continues", "patient.shop.patient", "key.converter", avro, "value.converter", avro);

        runStatement("patient.day cannot read");

        expect("SELECT * FROM patient", "1|it's");
    }

    @Override
    List<String> sql(String database, String script) {
        return mysql.sql(database, script);
    }

    @Override
    String url(String database) {
        return "mysql://sluice@127.0.0.1:" + mysql.port() + "/" + database;
    }

    /** Without the BIGINT UNSIGNED, which Debezium's schema calls signed. */
    @Override
    String comparableRows(String table) {
        return """
                SELECT id, `odd "name" ?'; --`, flag, twice, price, day, CAST(clock AS time(6)), clock6,
                       CAST(at AS datetime(6)), at6, CAST(zoned AS datetime(6)), year, bytes, bits + 0, one + 0,
                       document, feeling, letters, large
                FROM %s ORDER BY id""".formatted(table);
    }

    @Override
    String schema() {
        return "shop";
    }
}
