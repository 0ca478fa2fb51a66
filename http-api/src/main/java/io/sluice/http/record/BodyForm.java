/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import io.sluice.http.encoding.Encoding;
import io.sluice.http.encoding.Side;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;

/**
 * What the items of a body are, each a line or an element of an array: records, or with {@code body=values} the values of records without a key. So a
 * file of JSON lines is written as it is.
 *
 * @param key how keys stand in it
 * @param value how values stand in it: text by default, and JSON where they stand alone
 * @param encoder for the encoding {@code schema}
 */
public record BodyForm(boolean values, Encoding key, Encoding value, SchemaEncoder encoder) {
    private enum Items {
        RECORDS,
        VALUES
    }

    /** As the parameters of a request say. */
    public static BodyForm of(Exchange exchange) {
        boolean values = exchange.query("body", Items.RECORDS) == Items.VALUES;
        if (values && exchange.query("key").isPresent()) {
            throw Problem.of(ProblemKind.BAD_PARAMETER, "The parameter key has no meaning with body=values.")
                    .asException();
        }
        BodyForm form = new BodyForm(
                values,
                exchange.query("key", Encoding.UTF8),
                exchange.query("value", values ? Encoding.JSON : Encoding.UTF8),
                SchemaEncoder.NONE);
        form.schemaId(exchange, Side.KEY);
        form.schemaId(exchange, Side.VALUE);
        return form;
    }

    Encoding encoding(Side side) {
        return side == Side.KEY ? key : value;
    }

    public boolean usesSchemas() {
        return key == Encoding.SCHEMA || value == Encoding.SCHEMA;
    }

    /** The same with an encoder. Records that name no schema get the one that the parameters name. */
    public BodyForm with(Exchange exchange, SchemaEncoder other) {
        int keyId = schemaId(exchange, Side.KEY);
        int valueId = schemaId(exchange, Side.VALUE);
        return new BodyForm(values, key, value, (topic, side, id, json) -> {
            int otherwise = side == Side.KEY ? keyId : valueId;
            return other.encode(topic, side, id == SchemaEncoder.LATEST ? otherwise : id, json);
        });
    }

    /** @throws io.sluice.http.route.ProblemException if the parameter is invalid */
    private int schemaId(Exchange exchange, Side side) {
        String name = side == Side.KEY ? "key_schema" : "value_schema";
        int id = (int) exchange.query(name, SchemaEncoder.LATEST, 0, Integer.MAX_VALUE);
        if (id != SchemaEncoder.LATEST && encoding(side) != Encoding.SCHEMA) {
            throw Problem.of(
                            ProblemKind.BAD_PARAMETER, "The parameter " + name + " needs " + side.member() + "=schema.")
                    .asException();
        }
        return id;
    }
}
