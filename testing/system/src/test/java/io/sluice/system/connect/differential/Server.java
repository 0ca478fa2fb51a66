/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import java.util.List;
import java.util.stream.Stream;

/** A database server with several places for the same tables: the source, and the target of each route. */
interface Server extends AutoCloseable {
    String SOURCE = "source";
    String PASSWORD = "s3cret of the tests";
    List<String> SCHEMAS = List.of("public", "eu");
    List<String> PLACES = Stream.concat(
                    Stream.of(SOURCE), Stream.of(Route.values()).map(Route::target))
            .toList();

    HardValues values();

    /** The types in the server's catalog that {@link #values} neither has nor omits with a reason. */
    List<String> typesWithoutValues();

    List<String> sql(String place, String script);

    String url(String place);

    /** What a sink needs to keep the schemas apart. */
    List<String> sinkSettings(String place);

    /** The name of a schema in a place. */
    String schema(String place, String schema);

    default String name(String place, Table table) {
        return schema(place, table.schema) + "." + table.name;
    }

    String create(String place, Table table);

    /** The clause of ALTER TABLE that gives a column its new type. */
    String retype(Table.Column column);

    /** The name of the type for a date and a time without a zone. */
    String timestamp();

    /**
     * An expression in hexadecimal digits that is the same for equal values.
     *
     * @param stored the column's {@code data_type} in the place that is read
     */
    String canonical(Table.Column column, String stored);

    @Override
    void close();
}
