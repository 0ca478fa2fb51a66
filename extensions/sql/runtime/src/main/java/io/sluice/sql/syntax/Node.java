/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Name;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** What an {@link Expression} is, apart from its operands. */
public sealed interface Node
        permits Operator,
                Node.Literal,
                Node.Column,
                Node.Variable,
                Node.Call,
                Node.Cast,
                Node.Member,
                Node.Struct,
                Node.Lambda,
                Node.Unit,
                Node.Over {
    record Literal(SqlType type, Object value) implements Node {}

    record Column(Optional<Name> source, Name name) implements Node {}

    /** A parameter of a lambda around it. */
    record Variable(Name name) implements Node {}

    record Call(String function, boolean distinct) implements Node {}

    record Cast(SqlType type) implements Node {}

    /** A field of a struct. */
    record Member(Name name) implements Node {}

    record Struct(List<Name> fields) implements Node {}

    record Lambda(List<Name> parameters) implements Node {}

    record Unit(TimeUnit unit) implements Node {}

    /**
     * The operands are the call, the order, and the expressions of {@code PARTITION BY}.
     *
     * @param preceding rows, or milliseconds for a range; empty for all that have arrived
     */
    record Over(boolean isRange, OptionalLong preceding) implements Node {}
}
