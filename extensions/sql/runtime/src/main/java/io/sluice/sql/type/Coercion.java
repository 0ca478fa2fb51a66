/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import io.sluice.sql.Name;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The conversions that happen without {@code CAST}. */
public final class Coercion {
    private static final List<Kind> WIDENING = List.of(Kind.INTEGER, Kind.BIGINT, Kind.DECIMAL, Kind.DOUBLE);

    private Coercion() {}

    /** The narrowest type to which both widen, if there is one. Structs must agree on the fields that both have. */
    public static Optional<SqlType> common(SqlType a, SqlType b) {
        if (a.equals(b) || b.is(Kind.NULL)) {
            return Optional.of(a);
        }
        if (a.is(Kind.NULL)) {
            return Optional.of(b);
        }
        if (a.kind().isNumber() && b.kind().isNumber()) {
            SqlType wider = WIDENING.indexOf(a.kind()) > WIDENING.indexOf(b.kind()) ? a : b;
            return Optional.of(wider.is(Kind.DECIMAL) ? Decimals.common(Decimals.widen(a), Decimals.widen(b)) : wider);
        }
        if (a.kind() != b.kind()) {
            return Optional.empty();
        }
        return switch (a.kind()) {
            case ARRAY -> common(a.element(), b.element()).map(SqlType::array);
            case MAP ->
                common(a.key(), b.key())
                        .flatMap(key -> common(a.value(), b.value()).map(value -> SqlType.map(key, value)));
            default -> commonStruct(a, b);
        };
    }

    private static Optional<SqlType> commonStruct(SqlType a, SqlType b) {
        Map<Name, SqlType> types = new LinkedHashMap<>();
        a.fields().forEach(field -> types.put(field.name(), field.type()));
        for (Field field : b.fields()) {
            Optional<SqlType> type = common(types.getOrDefault(field.name(), SqlType.NULL), field.type());
            if (type.isEmpty()) {
                return type;
            }
            types.put(field.name(), type.get());
        }
        return Optional.of(SqlType.struct(types.entrySet().stream()
                .map(entry -> new Field(entry.getKey(), entry.getValue()))
                .toList()));
    }

    /** Whether a value of one type may stand where the other is expected. */
    public static boolean widens(SqlType from, SqlType to) {
        return common(to, from).filter(to::equals).isPresent();
    }
}
