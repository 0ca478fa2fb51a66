/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.encoding;

import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;

/** The two parts of a record that can have a schema, and their names in REST. */
public enum Side {
    KEY("key", "keySchema", "keyError", "__key_schema_id"),
    VALUE("value", "valueSchema", "valueError", "__value_schema_id");

    private final String member;
    public final String schemaMember;
    public final String errorMember;
    private final String idHeader;

    Side(String member, String schemaMember, String errorMember, String idHeader) {
        this.member = member;
        this.schemaMember = schemaMember;
        this.errorMember = errorMember;
        this.idHeader = idHeader;
    }

    public String member() {
        return member;
    }

    /** The header in which newer serializers name the schema. */
    public String idHeader() {
        return idHeader;
    }

    public ByteBuffer of(Record record) {
        return this == KEY ? record.key() : record.value();
    }
}
