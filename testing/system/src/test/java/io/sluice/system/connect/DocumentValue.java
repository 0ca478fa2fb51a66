/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Whether a field of a document means the same as Debezium's JSON for a column of this type.
 *
 * @param typed whether the sink had a schema, and so has written times, decimals and bytes in their own forms
 */
record DocumentValue(String type, boolean typed) {
    boolean matches(JsonNode sent, JsonNode stored) {
        if (sent.equals(stored)) {
            return true;
        } else if (sent.isNumber() && stored.isNumber()) {
            return sent.decimalValue().compareTo(stored.decimalValue()) == 0;
        } else if (sent.isContainerNode()) {
            return sent.getNodeType() == stored.getNodeType()
                    && sent.size() == stored.size()
                    && (sent.isArray()
                            ? IntStream.range(0, sent.size()).allMatch(i -> matches(sent.get(i), stored.get(i)))
                            : sent.properties().stream()
                                    .allMatch(field -> matches(field.getValue(), stored.path(field.getKey()))));
        }
        try {
            return typed && matchesTyped(sent, stored);
        } catch (IllegalArgumentException | DateTimeException e) {
            return false;
        }
    }

    private boolean matchesTyped(JsonNode sent, JsonNode stored) {
        if (stored.isNull()) {
            // A decimal of a schema cannot hold these. They stop a source that has the default settings.
            return type.matches("(numeric|price).*") && sent.asText().matches("(?i)nan|.*infinity");
        } else if (sent.asText().startsWith("[Ljava.")) {
            // Each source sends its own address for an inner array. The check of the source names such columns.
            return stored.asText().startsWith("[Ljava.");
        } else if (stored.has("$date")) {
            JsonNode date = stored.get("$date");
            long millis = date.isTextual()
                    ? Instant.parse(date.asText()).toEpochMilli()
                    : date.get("$numberLong").asLong();
            return instant(sent).toEpochMilli() == millis;
        }
        String text = (stored.has("$binary")
                        ? stored.at("/$binary/base64")
                        : stored.isObject() ? stored.iterator().next() : stored)
                .asText();
        if (text.equals(sent.asText())) {
            return true;
        } else if (type.startsWith("bit")) {
            BitSet bits = BitSet.valueOf(Base64.getDecoder().decode(sent.asText()));
            return bits.stream()
                    .mapToObj(BigInteger.ONE::shiftLeft)
                    .reduce(BigInteger.ZERO, BigInteger::or)
                    .equals(new BigInteger(text));
        } else if (type.matches("(date|timestamp|moment).*")) {
            return matchesPointInTime(sent, text);
        } else if (type.matches("(time|interval).*")) {
            return Duration.parse(text.replaceFirst("(\\d+):(\\d+):(.*)", "PT$1H$2M$3S"))
                    .equals(Duration.of(sent.asLong(), unit()));
        }
        return new BigDecimal(sent.asText()).compareTo(new BigDecimal(text)) == 0;
    }

    /** Debezium sends infinity as a number beyond PostgreSQL's range, and the last years in microseconds overflow. */
    private boolean matchesPointInTime(JsonNode sent, String text) {
        double limit = unit() == ChronoUnit.DAYS ? 2.146e9 : 9.2233720e18;
        return switch (text) {
            case "infinity" -> sent.asDouble() > limit;
            case "-infinity", "after the year 294246" -> sent.asDouble() < -limit;
            default -> instant(sent).equals(Instant.parse(text.contains("T") ? text : text + "T00:00:00Z"));
        };
    }

    private Instant instant(JsonNode sent) {
        return Instant.EPOCH.plus(sent.asLong(), unit());
    }

    private ChronoUnit unit() {
        return type.startsWith("date")
                ? ChronoUnit.DAYS
                : type.matches(".*\\([03]\\).*|moment.*") ? ChronoUnit.MILLIS : ChronoUnit.MICROS;
    }
}
