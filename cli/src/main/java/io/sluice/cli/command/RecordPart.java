/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.schemas.lookup.WireFormat;

/** What can have a schema. */
enum RecordPart {
    KEY("key", WireFormat.KEY_HEADER),
    VALUE("value", WireFormat.VALUE_HEADER);

    private final String word;
    private final String header;

    RecordPart(String word, String header) {
        this.word = word;
        this.header = header;
    }

    /** Its name in options, subjects and lines of JSON. */
    String word() {
        return word;
    }

    /** The header in which newer serializers name the schema. */
    String header() {
        return header;
    }
}
