/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

/** The formats that {@code WITH} can name. */
public enum Format {
    JSON,
    JSON_SR,
    AVRO,
    PROTOBUF,
    PROTOBUF_NOSR,
    DELIMITED,
    KAFKA,
    NONE;

    /** Whether its records name a schema in the registry. */
    public boolean hasSchemas() {
        return this == JSON_SR || this == AVRO || this == PROTOBUF;
    }

    /** Whether a single column can be written inside an object. */
    public boolean canWrap() {
        return this != DELIMITED && this != KAFKA && this != NONE;
    }

    /** Whether a single column can be written bare. */
    public boolean canUnwrap() {
        return this != PROTOBUF && this != PROTOBUF_NOSR;
    }
}
