/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import io.sluice.connectors.Json;
import io.sluice.connectors.Refusal;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDateTime;
import org.bson.BsonDecimal128;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import org.bson.types.Decimal128;

/** Converts between BSON and the values of records, which hold BSON's own types as relaxed Extended JSON. */
final class Documents {
    private static final JsonWriterSettings RELAXED =
            JsonWriterSettings.builder().outputMode(JsonMode.RELAXED).build();

    private static final Set<String> TYPES = Set.of(
            "$oid",
            "$date",
            "$binary",
            "$uuid",
            "$numberInt",
            "$numberLong",
            "$numberDouble",
            "$numberDecimal",
            "$timestamp",
            "$regularExpression",
            "$code",
            "$symbol",
            "$undefined",
            "$dbPointer",
            "$minKey",
            "$maxKey");

    private static final Set<String> CODE_WITH_SCOPE = Set.of("$code", "$scope");

    /** A DBRef must begin with these fields, in this order. */
    private static final List<String> REFERENCE = List.of("$ref", "$id", "$db");

    private Documents() {}

    static Object toValue(BsonDocument document) {
        return Json.read(document.toJson(RELAXED));
    }

    /** Sorts the fields. Connect's converters do not keep their order, and it decides whether two ids are equal. */
    static BsonDocument toDocument(Map<?, ?> fields) {
        var document = new BsonDocument();
        if (fields.containsKey("$ref")) {
            REFERENCE.stream().filter(fields::containsKey).forEach(name -> document.put(name, BsonNull.VALUE));
        }
        new TreeMap<Object, Object>(fields).forEach((name, value) -> document.put(name.toString(), toBson(value)));
        return document;
    }

    static BsonValue toBson(Object value) {
        if (value == null) {
            return BsonNull.VALUE;
        } else if (value instanceof BsonValue stored) {
            return stored;
        } else if (value instanceof Map<?, ?> fields) {
            boolean typed =
                    fields.size() == 1 ? TYPES.containsAll(fields.keySet()) : CODE_WITH_SCOPE.equals(fields.keySet());
            return typed ? extended(fields) : toDocument(fields);
        } else if (value instanceof List<?> items) {
            return new BsonArray(items.stream().map(Documents::toBson).toList());
        } else if (value instanceof Boolean yes) {
            return BsonBoolean.valueOf(yes);
        } else if (value instanceof Number number) {
            return number(number);
        } else if (value instanceof byte[] bytes) {
            return new BsonBinary(bytes);
        } else if (value instanceof LocalDate date) {
            return toBson(date.atStartOfDay(ZoneOffset.UTC).toInstant());
        } else if (value instanceof Instant instant) {
            return new BsonDateTime(instant.toEpochMilli());
        }
        return new BsonString(Json.text(value));
    }

    /** Whether the value has a time that is finer than the milliseconds of BSON's dates. */
    static boolean losesPrecision(Object value) {
        if (value instanceof Instant instant) {
            return !instant.equals(instant.truncatedTo(ChronoUnit.MILLIS));
        }
        Collection<?> parts = value instanceof Map<?, ?> fields
                ? fields.values()
                : value instanceof List<?> items ? items : List.of();
        for (Object part : parts) {
            if (losesPrecision(part)) {
                return true;
            }
        }
        return false;
    }

    /** Turns the fields that would lose precision into text. */
    static Object exact(Object value) {
        if (value instanceof Map<?, ?> fields) {
            var exact = new HashMap<Object, Object>();
            fields.forEach((name, field) -> exact.put(name, exact(field)));
            return exact;
        }
        return losesPrecision(value) ? Json.text(value) : value;
    }

    private static BsonValue number(Number number) {
        if (number instanceof BigDecimal || number instanceof BigInteger) {
            try {
                return new BsonDecimal128(Decimal128.parse(number.toString()));
            } catch (NumberFormatException e) {
                throw new Refusal("a number has more than the 34 digits that MongoDB stores; send it as text");
            }
        } else if (number instanceof Double || number instanceof Float) {
            return new BsonDouble(Double.parseDouble(number.toString())); // a cast would turn 0.1f into 0.100000001
        }
        return number.intValue() == number.longValue()
                ? new BsonInt32(number.intValue())
                : new BsonInt64(number.longValue());
    }

    private static BsonValue extended(Map<?, ?> fields) {
        // The driver writes the two parts without a sign, but reads only those below 2^31.
        if (fields.get("$timestamp") instanceof Map<?, ?> parts
                && parts.size() == 2
                && parts.get("t") instanceof Long time
                && parts.get("i") instanceof Long count
                && (time | count) >>> 32 == 0) {
            return new BsonTimestamp(time.intValue(), count.intValue());
        }
        try {
            return BsonDocument.parse(Json.write(Map.of("value", fields))).get("value");
        } catch (RuntimeException e) { // the parser has an exception of its own for each type
            throw new Refusal(fields.keySet().iterator().next() + " is not valid Extended JSON: " + e.getMessage());
        }
    }
}
