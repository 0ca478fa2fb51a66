/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import java.util.ArrayList;
import java.util.List;

/** Collects the functions that share a class here and a section in the manual. */
final class Group {
    private final String title;
    private final List<Definition> definitions = new ArrayList<>();

    Group(String title) {
        this.title = title;
    }

    Definition define(String name, String description) {
        Definition definition = new Definition(name, title, description);
        definitions.add(definition);
        return definition;
    }

    List<Definition> definitions() {
        return definitions;
    }
}
