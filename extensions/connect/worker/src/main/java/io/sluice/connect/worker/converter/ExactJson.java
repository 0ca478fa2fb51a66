/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.DataException;

/**
 * Reads JSON without a schema into the same objects as Kafka's converter, which however wraps large integers around, rounds
 * fractions, and drops the sign of -0. A number that no long or double can hold becomes a {@link BigDecimal}.
 *
 * @param signedZero false for keys, because the databases take 0 and -0 for the same row
 */
record ExactJson(boolean signedZero) {
    private static final JsonFactory JSON = new JsonFactory();

    /** Null for an empty record. */
    Object read(byte[] json) {
        try (JsonParser in = JSON.createParser(json)) {
            return in.nextToken() == null ? null : value(in);
        } catch (IOException | NumberFormatException e) {
            throw new DataException("Converting byte[] to Kafka Connect data failed due to serialization error: ", e);
        }
    }

    private Object value(JsonParser in) throws IOException {
        return switch (in.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> members = new HashMap<>();
                for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                    in.nextToken();
                    members.put(name, value(in));
                }
                yield members;
            }
            case START_ARRAY -> {
                List<Object> elements = new ArrayList<>();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(value(in));
                }
                yield elements;
            }
            case VALUE_NUMBER_INT ->
                in.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? in.getDecimalValue()
                        : (Object) in.getLongValue();
            case VALUE_NUMBER_FLOAT -> fraction(in.getText());
            case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
            case VALUE_NULL -> null;
            default -> in.getText();
        };
    }

    private Object fraction(String text) {
        double nearest = Double.parseDouble(text);
        BigDecimal exact = new BigDecimal(text);
        if (Double.isFinite(nearest) && BigDecimal.valueOf(nearest).compareTo(exact) == 0) {
            return signedZero ? nearest : nearest + 0.0;
        }
        return exact;
    }
}
