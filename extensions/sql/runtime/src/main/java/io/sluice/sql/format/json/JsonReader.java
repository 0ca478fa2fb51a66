/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.json;

import io.sluice.sql.Limits;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.TopicText;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.Numbers;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** Reads JSON into columns. These are translated once into a tree of decoders. One thread uses it. */
final class JsonReader implements RowReader {
    /** Longer than any number that a client writes for an integer. */
    private static final int NUMBER_LENGTH_MAX = 1_000;

    /** The scanner stands before a value that is not null. */
    @FunctionalInterface
    private interface Decoder {
        Object read();
    }

    private final JsonScanner in;
    private final Decoder bare;
    private final Members wrapped;
    private final ToIntFunction<byte[]> start;

    /** @param start finds where the JSON begins in a record */
    JsonReader(ToIntFunction<byte[]> start, Layout layout, BitSet needed, Limits limits) {
        this.start = start;
        in = new JsonScanner(limits);
        bare = layout.encoding().bare() ? decoder(layout.fields().get(0).type()) : null;
        wrapped = bare == null ? new Members(layout.fields(), needed::get) : null;
    }

    @Override
    public boolean read(byte[] data, Object[] row, int offset) {
        in.start(data, start.applyAsInt(data));
        boolean present = !skipNull();
        if (present && bare != null) {
            row[offset] = bare.read();
        } else if (present) {
            wrapped.read(row, offset);
        }
        in.end();
        return present;
    }

    private boolean skipNull() {
        if (in.peek() != 'n') {
            return false;
        }
        in.word("null");
        return true;
    }

    private Object nullable(Decoder decoder) {
        return skipNull() ? null : decoder.read();
    }

    private Decoder decoder(SqlType type) {
        return switch (type.kind()) {
            case NULL, STRING -> this::text;
            case ARRAY -> array(type, decoder(type.element()));
            case MAP -> map(type);
            case STRUCT -> {
                Members members = new Members(type.fields(), place -> true);
                yield () -> {
                    Object[] values = new Object[type.fields().size()];
                    members.read(values, 0);
                    return Arrays.asList(values);
                };
            }
            default -> () -> scalar(type);
        };
    }

    private Object scalar(SqlType type) {
        byte first = in.peek();
        if (type.is(Kind.BOOLEAN) && (first == 't' || first == 'f')) {
            in.skipValue();
            return first == 't';
        } else if (first == '"' && !type.is(Kind.BOOLEAN)) {
            in.string();
            return TopicText.parse(in.text(), type);
        } else if ((first != '-' && (first < '0' || first > '9')) || type.is(Kind.BOOLEAN) || type.is(Kind.BYTES)) {
            throw mismatch(type);
        }
        boolean isWhole = in.number();
        if (type.is(Kind.DOUBLE) || type.is(Kind.DECIMAL)) {
            return TopicText.parse(in.token(), type);
        }
        long number = isWhole ? in.whole() : whole(in.token(), type);
        return switch (type.kind()) {
            case INTEGER -> (Object) Numbers.toInt(number);
            case BIGINT -> (Object) number;
            default -> TopicText.time(number, type);
        };
    }

    /** Reads 2.0 and 3e2, but not 2.5. An exponent could ask for more digits than the memory holds. */
    private static long whole(String number, SqlType type) {
        double size = Math.abs(Double.parseDouble(number));
        if (number.length() > NUMBER_LENGTH_MAX || Double.isInfinite(size)) {
            throw new RowException(RowException.quote(number) + " is no " + type);
        }
        try {
            return new BigDecimal(number).longValueExact();
        } catch (ArithmeticException | NumberFormatException outOfRange) {
            throw new RowException(RowException.quote(number) + " does not fit into " + type);
        }
    }

    /** Any value can be read as a string. All but a string stay JSON. */
    private String text() {
        byte first = in.peek();
        if (first == '"') {
            in.string();
            return in.text();
        } else if (first != '[') {
            return in.compactValue();
        }
        StringJoiner elements = new StringJoiner(", ", "[", "]");
        for (boolean more = in.open('['); more; more = in.more('[')) {
            elements.add(in.peek() == '"' ? in.compactValue() : text());
        }
        return elements.toString();
    }

    private Decoder array(SqlType type, Decoder element) {
        return () -> {
            if (in.peek() != '[') {
                throw mismatch(type);
            }
            List<Object> elements = new ArrayList<>();
            for (boolean more = in.open('['); more; more = in.more('[')) {
                elements.add(nullable(element));
            }
            return elements;
        };
    }

    /** Kafka Connect writes a map whose keys may be null as an array of entries. */
    private Decoder map(SqlType type) {
        Decoder value = decoder(type.value());
        Members entry = new Members(List.of("key", "value"), new Decoder[] {this::text, value});
        return () -> {
            char bracket = (char) in.peek();
            if (bracket != '{' && bracket != '[') {
                throw mismatch(type);
            }
            Map<Object, Object> map = new HashMap<>();
            for (boolean more = in.open(bracket); more; more = in.more(bracket)) {
                if (bracket == '{') {
                    in.name();
                    map.put(in.text(), nullable(value));
                } else {
                    Object[] pair = new Object[2];
                    if (entry.read(pair, 0) > 0 && !entry.foundExactly[0] && !entry.foundExactly[1]) {
                        throw new RowException("An array of objects without key and value is no " + type);
                    }
                    map.put(pair[0], pair[1]);
                }
            }
            return map;
        };
    }

    private RowException mismatch(Object type) {
        return new RowException(RowException.quote(in.compactValue()) + " is no " + type);
    }

    /** A name as it stood in a record, and its column or -1. */
    private record Member(ByteBuffer name, int place, boolean exact) {}

    /** The members of an object. The records of a topic mostly have them in one order, so that order is remembered. */
    private final class Members {
        private static final int REMEMBERED = 256;

        private final Map<String, Integer> places = new HashMap<>();
        private final Decoder[] decoders;
        private final boolean[] foundExactly;
        private final List<Member> order = new ArrayList<>();

        Members(List<Field> columns, IntPredicate needed) {
            this(
                    columns.stream().map(column -> column.name().text()).toList(),
                    IntStream.range(0, columns.size())
                            .mapToObj(
                                    i -> needed.test(i) ? decoder(columns.get(i).type()) : null)
                            .toArray(Decoder[]::new));
        }

        Members(List<String> names, Decoder[] decoders) {
            names.forEach(name -> places.put(name, places.size()));
            this.decoders = decoders;
            this.foundExactly = new boolean[decoders.length];
        }

        /** Returns how many members the object has. */
        int read(Object[] row, int offset) {
            if (in.peek() != '{') {
                throw mismatch("JSON object");
            }
            Arrays.fill(foundExactly, false);
            int position = 0;
            for (boolean more = in.open('{'); more; more = in.more('{')) {
                Member member = member(position++);
                int place = member.place();
                if (place < 0 || decoders[place] == null || (foundExactly[place] && !member.exact())) {
                    in.skipValue();
                } else {
                    foundExactly[place] = member.exact();
                    row[offset + place] = nullable(decoders[place]);
                }
            }
            return position;
        }

        private Member member(int position) {
            if (position < order.size()
                    && in.name(Values.bytes(order.get(position).name()))) {
                return order.get(position);
            }
            in.name();
            String name = in.text();
            Integer exact = places.get(name);
            Member member = new Member(
                    ByteBuffer.wrap(in.quoted()),
                    exact == null ? places.getOrDefault(name.toUpperCase(Locale.ROOT), -1) : exact,
                    exact != null);
            if (name.length() <= REMEMBERED && position < order.size()) {
                order.set(position, member);
            } else if (name.length() <= REMEMBERED && position == order.size() && position < REMEMBERED) {
                order.add(member);
            }
            return member;
        }
    }
}
