/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import java.util.Locale;

/** A way from the source to a copy. Each has its own sink and target, and those of one format share their source. */
enum Route {
    JSON("json"),
    AVRO("avro"),

    /** The sink creates the tables. On the other routes, they have the definition of the source's. */
    CREATED("avro");

    final String format;

    Route(String format) {
        this.format = format;
    }

    String target() {
        return name().toLowerCase(Locale.ROOT);
    }
}
