/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the catalog says about a table.
 *
 * @param schema in MySQL, the database
 * @param name {@code SCHEMA.TABLE}
 * @param quoted the name for SQL
 * @param parent the name of the table whose partition it is, or null
 */
record Table(String schema, String name, String quoted, String parent, Set<Trait> traits) {
    enum Trait {
        PARTITIONED,
        /** Other tables inherit from it. */
        INHERITED,
        UNLOGGED,
        UNREADABLE,
        /** A policy can hide rows from the connector's role. */
        ROW_SECURITY,
        NOT_OWNED,
        NO_KEY,
        DEFERRABLE_KEY,
        /** It has a generated column that is not published, which PostgreSQL 18 allows in no replica identity. */
        GENERATED,
        /** Such a column is part of its primary key. */
        GENERATED_KEY,
        NO_IDENTITY,
        FULL_IDENTITY,
        /** The publication sends no changes under its name. */
        UNPUBLISHED,
        /** The publication names it, and does not merely cover its parent, schema or database. */
        LISTED;

        static Set<Trait> parse(String list) {
            return NameList.split(list).stream().map(Trait::valueOf).collect(Collectors.toSet());
        }
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    boolean lacksKey() {
        return is(Trait.NO_KEY) || is(Trait.DEFERRABLE_KEY) || is(Trait.GENERATED_KEY);
    }

    boolean showsAllRows() {
        return !is(Trait.UNREADABLE) && !is(Trait.ROW_SECURITY);
    }
}
