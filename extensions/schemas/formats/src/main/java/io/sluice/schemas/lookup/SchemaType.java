/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.lookup;

import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.avro.AvroSchema;
import io.sluice.schemas.json.JsonSchema;
import io.sluice.schemas.protobuf.ProtobufSchema;
import java.util.Map;

/** The languages of schemas. The library of each is loaded when its first schema is parsed. */
public enum SchemaType {
    AVRO,
    JSON,
    PROTOBUF;

    /**
     * @param imports the texts of all direct and indirect references by name, each after those that it needs
     * @param strict whether to apply the checks for new schemas, which stored ones need not pass
     */
    ParsedSchema parse(String text, Map<String, String> imports, SchemaLimits limits, boolean strict) {
        return switch (this) {
            case AVRO -> AvroSchema.parse(text, imports, limits, strict);
            case JSON -> JsonSchema.parse(text, imports, limits, strict);
            case PROTOBUF ->
                strict
                        ? ProtobufSchema.parse(text, imports, limits)
                        : ProtobufSchema.parseStored(text, imports, limits);
        };
    }
}
