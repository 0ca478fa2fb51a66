/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import io.sluice.sql.Name;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How a type may change so that the values which were written before stay readable. It can always get new fields.
 *
 * @param numbers how far a number may widen
 */
public record Evolution(Fields fields, Numbers numbers) {
    /** Fits every encoding that knows a field by its position. */
    public static final Evolution POSITIONAL = new Evolution(Fields.APPEND, Numbers.MORE_DIGITS);

    /** What may happen to the fields of a row or struct. */
    public enum Fields {
        APPEND,
        ADD_OR_MOVE,
        ADD_MOVE_OR_REMOVE
    }

    /** What may happen to the type of a number. */
    public enum Numbers {
        UNCHANGED,
        /** {@code INT} becomes {@code BIGINT}, or a decimal gets more digits before the point. */
        MORE_DIGITS,
        ANY_WIDER
    }

    /** The first of the old fields whose change is not allowed. */
    public Optional<Field> firstConflict(List<Field> old, List<Field> next) {
        Map<Name, Integer> places = IntStream.range(0, next.size())
                .boxed()
                .collect(Collectors.toMap(i -> next.get(i).name(), i -> i));
        for (int i = 0; i < old.size(); i++) {
            Integer place = places.get(old.get(i).name());
            boolean fits = place == null
                    ? fields == Fields.ADD_MOVE_OR_REMOVE
                    : (place == i || fields != Fields.APPEND)
                            && allows(old.get(i).type(), next.get(place).type());
            if (!fits) {
                return Optional.of(old.get(i));
            }
        }
        return Optional.empty();
    }

    public boolean allows(SqlType old, SqlType next) {
        if (old.kind().isNumber() && next.kind().isNumber()) {
            return old.equals(next) || (Coercion.widens(old, next) && allowsWidening(old, next));
        }
        return old.kind() == next.kind()
                && switch (old.kind()) {
                    case ARRAY -> allows(old.element(), next.element());
                    case MAP -> old.key().equals(next.key()) && allows(old.value(), next.value());
                    case STRUCT -> firstConflict(old.fields(), next.fields()).isEmpty();
                    default -> true;
                };
    }

    private boolean allowsWidening(SqlType old, SqlType next) {
        return switch (numbers) {
            case UNCHANGED -> false;
            case MORE_DIGITS -> next.is(Kind.BIGINT) || (old.kind() == next.kind() && old.scale() == next.scale());
            case ANY_WIDER -> true;
        };
    }
}
