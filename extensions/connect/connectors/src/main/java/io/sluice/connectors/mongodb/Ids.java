/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Json;
import java.math.BigDecimal;
import java.math.MathContext;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** Tells which ids MongoDB may take for one. */
final class Ids {
    private Ids() {}

    /** Numbers of all types are compared by their values. No command reveals the sort keys of a collation. */
    static String fold(BsonValue id, boolean hasCollation) {
        return switch (id.getBsonType()) {
            case STRING -> hasCollation ? "" : Json.write(id.asString().getValue());
            case SYMBOL -> hasCollation ? "" : Json.write(id.asSymbol().getSymbol());
            case INT32, INT64 -> number(BigDecimal.valueOf(id.asNumber().longValue()));
            case DOUBLE -> {
                double value = id.asDouble().getValue();
                yield Double.isFinite(value) ? number(new BigDecimal(value)) : Double.toString(value);
            }
            case DECIMAL128 -> {
                var value = id.asDecimal128().getValue();
                yield value.isNaN() || value.isInfinite() ? value.toString() : number(new BigDecimal(value.toString()));
            }
            case ARRAY ->
                id.asArray().stream().map(item -> fold(item, hasCollation)).collect(joining(",", "[", "]"));
            case DOCUMENT ->
                id.asDocument().entrySet().stream()
                        .map(field -> field.getKey() + ":" + fold(field.getValue(), hasCollation))
                        .collect(joining(",", "{", "}"));
            default -> new BsonDocument(Write.ID, id).toJson();
        };
    }

    private static String number(BigDecimal value) {
        return value.round(MathContext.DECIMAL128).stripTrailingZeros().toString();
    }
}
