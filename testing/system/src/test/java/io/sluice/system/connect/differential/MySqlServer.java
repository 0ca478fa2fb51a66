/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.connect.MySql;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Each schema of each place is a database. */
final class MySqlServer implements Server {
    private final HardValues values = HardValues.mysql();
    private final MySql mysql;

    MySqlServer(Path folder) throws IOException {
        mysql = new MySql(folder);
        mysql.sql("mysql", "CREATE USER sluice IDENTIFIED BY '" + PASSWORD + "'; GRANT ALL ON *.* TO sluice");
        mysql.sql("mysql", values.setup() + "SET GLOBAL sql_mode = @@sql_mode, GLOBAL innodb_file_per_table = OFF");
        for (String place : PLACES) {
            SCHEMAS.forEach(schema -> mysql.sql("mysql", "CREATE DATABASE " + schema(place, schema)));
        }
    }

    @Override
    public HardValues values() {
        return values;
    }

    /** The server lists its types only in the tables of its help. */
    @Override
    public List<String> typesWithoutValues() {
        List<String> known = Stream.concat(values.types().stream().map(HardType::sql), values.omitted().stream())
                .map(type -> type.replaceAll("\\(.*\\)", ""))
                .toList();
        List<String> catalog = mysql.sql("mysql", """
                SELECT lower(replace(t.name, ' DATA TYPE', ''))
                FROM help_topic t JOIN help_category c USING (help_category_id)
                WHERE c.name IN ('Data Types', 'Geometry Constructors')
                UNION SELECT data_type FROM information_schema.columns""");
        assertThat(catalog).contains("year", "multipoint", "json");
        return catalog.stream().filter(type -> !known.contains(type)).toList();
    }

    @Override
    public List<String> sql(String place, String script) {
        return mysql.sql(schema(place, "public"), values.setup() + script);
    }

    @Override
    public String url(String place) {
        return "mysql://sluice@127.0.0.1:" + mysql.port() + "/" + schema(place, "public");
    }

    @Override
    public List<String> sinkSettings(String place) {
        return List.of("table.name.format=" + schema(place, "${source.schema}") + ".${source.table}");
    }

    @Override
    public String schema(String place, String schema) {
        return place.equals(SOURCE) ? schema : place + "_" + schema;
    }

    @Override
    public String create(String place, Table table) {
        return "CREATE TABLE %s (%s);".formatted(name(place, table), table.definition());
    }

    @Override
    public String retype(Table.Column column) {
        return "MODIFY " + column.definition();
    }

    @Override
    public String timestamp() {
        return "datetime";
    }

    @Override
    public String canonical(Table.Column column, String stored) {
        String type = column.type().sql();
        String value = switch (type.replaceFirst("\\W.*", "")) {
            case "bit", "year", "int" -> "@ + 0";
            case "float", "double", "real" -> "CAST(@ AS double)";
            case "dec", "decimal" -> "CAST(@ AS decimal" + type.substring(type.indexOf('(')) + ")";
            case "time" -> "CAST(@ AS time(6))";
            case "datetime", "timestamp" -> "CAST(@ AS datetime(6))";
            default -> type.matches("geom.*|(multi)?(point|linestring|polygon)") ? geometry(stored) : "@";
        };
        String text = stored.matches(".*(binary|blob)") ? "hex(@)" : "CONVERT(" + value + " USING utf8mb4)";
        return "hex(" + text.replace("@", column.name()) + ")";
    }

    /** MySQL stores a geometry as four bytes of SRID and its WKB. A table of the sink has these two in JSON. */
    private static String geometry(String stored) {
        return stored.equals("json")
                ? "concat(coalesce(json_value(@, '$.srid'), 0), ' ', hex(from_base64(@ ->> '$.wkb')))"
                : "concat(st_srid(@), ' ', substring(hex(@), 9))";
    }

    @Override
    public void close() {
        mysql.close();
    }
}
