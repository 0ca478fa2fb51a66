/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A column of the target.
 *
 * @param precision the first number in its type: the digits of a second, or the length of a string; else -1
 * @param identity whether only an insert may set it
 */
record Column(
        String name,
        String type,
        Kind kind,
        int precision,
        boolean array,
        boolean unsigned,
        boolean key,
        boolean generated,
        boolean identity) {
    private static final Pattern TYPE = Pattern.compile("(?:\\w+\\.)?(\\w*)(?: varying)?(?:\\((\\d{1,9}))?");

    /** The types that need a conversion of their own. All others are given text. */
    enum Kind {
        INTEGER,
        DECIMAL,
        FLOAT,
        DATE,
        TIME,
        TIMESTAMP,
        INTERVAL,
        BINARY,
        BITS,
        JSON,
        HSTORE,
        GEOMETRY,
        YEAR,
        TEXT,
        OTHER
    }

    /** The type is as the database prints it: {@code timestamp(3) with time zone[]}, or {@code bigint unsigned}. */
    static Column of(String name, String type, boolean key, boolean generated) {
        Matcher parts = TYPE.matcher(type.toLowerCase(Locale.ROOT));
        Kind kind = parts.lookingAt() ? kind(parts.group(1)) : Kind.TEXT;
        // PostgreSQL's times have microseconds by default, and MySQL's have seconds.
        int implied = type.contains("time zone") ? 6 : -1;
        int precision =
                parts.group(2) == null || type.startsWith("bit varying") ? implied : Integer.parseInt(parts.group(2));
        return new Column(
                name,
                type,
                kind,
                precision,
                type.endsWith("[]"),
                type.contains(" unsigned"),
                key,
                generated,
                type.endsWith(" always as identity"));
    }

    private static Kind kind(String type) {
        return switch (type) {
            case "tinyint", "smallint", "mediumint", "int", "integer", "bigint" -> Kind.INTEGER;
            case "numeric", "decimal" -> Kind.DECIMAL;
            case "real", "float", "double" -> Kind.FLOAT;
            case "date" -> Kind.DATE;
            case "time" -> Kind.TIME;
            case "timestamp", "datetime" -> Kind.TIMESTAMP;
            case "interval" -> Kind.INTERVAL;
            case "bytea", "binary", "varbinary", "tinyblob", "blob", "mediumblob", "longblob" -> Kind.BINARY;
            case "bit" -> Kind.BITS;
            case "json", "jsonb" -> Kind.JSON;
            case "hstore" -> Kind.HSTORE;
            case "point", "line", "lseg", "box", "path", "polygon", "circle" -> Kind.GEOMETRY;
            case "geometry", "linestring", "geomcollection" -> Kind.GEOMETRY;
            case "multipoint", "multilinestring", "multipolygon" -> Kind.GEOMETRY;
            case "year" -> Kind.YEAR;
            case "character", "bpchar", "char", "varchar", "citext" -> Kind.TEXT;
            case "tinytext", "text", "mediumtext", "longtext" -> Kind.TEXT;
            default -> Kind.OTHER;
        };
    }
}
