/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Every type of a database, with its hard values. They come from a file of such entries:
 *
 * <pre>
 * TYPE ; TYPE
 *     ORDINARY VALUE ; VALUE ; VALUE
 *     large: VALUE
 * TYPE
 *     none: THE REASON
 * </pre>
 *
 * @param setup the script that must run first: once in a database of PostgreSQL, and in each session of MySQL
 * @param omitted the types for which the file states why they have no values
 */
public record HardValues(String setup, List<HardType> types, List<String> omitted) {
    private static final String LARGE = "large: ";

    /** Each type is followed by its array. */
    public static HardValues postgres() {
        HardValues file = read("postgres");
        List<HardType> types = file.types.stream()
                .map(HardValues::withCasts)
                .flatMap(type -> Stream.of(type, arrayOf(type)))
                .toList();
        return new HardValues(file.setup, types, file.omitted);
    }

    public static HardValues mysql() {
        return read("mysql");
    }

    public HardType type(String sql) {
        return types.stream().filter(type -> type.sql().equals(sql)).findFirst().orElseThrow();
    }

    private static HardType withCasts(HardType type) {
        UnaryOperator<String> cast = value -> "(" + value + ")::" + type.sql();
        return new HardType(
                type.sql(),
                type.values().stream().map(cast).toList(),
                type.large().map(cast));
    }

    /** The arrays are parsed from text, because ARRAY[] would take an element that is a vector for a dimension. */
    private static HardType arrayOf(HardType element) {
        String sql = element.sql() + "[]";
        String one = element.ordinary();
        var values = new ArrayList<String>();
        element.values().forEach(value -> values.add(array("{@}", value, sql)));
        values.add("'{}'::" + sql);
        Stream.of("{NULL,@}", "{{@,@},{@,NULL}}", "[0:1]={@,@}").forEach(shape -> values.add(array(shape, one, sql)));
        String large = "array_fill(%s, ARRAY[1 + 2400 / pg_column_size(%s)])::%s".formatted(one, one, sql);
        return new HardType(sql, List.copyOf(values), Optional.of(large));
    }

    private static String array(String shape, String element, String type) {
        return "shaped('%s', %s)::%s".formatted(type.equals("box[]") ? shape.replace(',', ';') : shape, element, type);
    }

    private static HardValues read(String database) {
        var types = new ArrayList<HardType>();
        var omitted = new ArrayList<String>();
        String text = resource(database + "-values.txt").replaceAll("(?m)^(#.*)?\n", "");
        for (String entry : text.split("\n(?=\\S)", -1)) {
            List<String> lines = entry.lines().map(String::strip).toList();
            if (lines.get(1).startsWith("none: ")) {
                items(lines.get(0)).forEach(omitted::add);
                continue;
            }
            List<String> values = lines.stream()
                    .skip(1)
                    .filter(line -> !line.startsWith(LARGE))
                    .flatMap(HardValues::items)
                    .toList();
            Optional<String> large = lines.stream()
                    .filter(line -> line.startsWith(LARGE))
                    .map(line -> line.substring(LARGE.length()))
                    .findFirst();
            items(lines.get(0)).forEach(sql -> types.add(new HardType(sql, values, large)));
        }
        return new HardValues(resource(database + "-setup.sql"), List.copyOf(types), List.copyOf(omitted));
    }

    private static Stream<String> items(String line) {
        return Stream.of(line.split(" ; ", -1));
    }

    static String resource(String name) {
        try (InputStream in = HardValues.class.getResourceAsStream("/connect/differential/" + name)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
