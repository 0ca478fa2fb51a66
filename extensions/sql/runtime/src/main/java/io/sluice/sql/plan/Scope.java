/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.Position;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.source.PseudoColumn;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Literals;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Times;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The columns that a query can name, and their unique names in the plan. */
final class Scope {
    /** @param inStar whether {@code *} gives it */
    record Entry(Name alias, Name name, Field column, boolean inStar) {
        Expression expression() {
            return Expression.column(column.name());
        }

        boolean isWindowBound() {
            return PseudoColumn.named(name).filter(PseudoColumn::isWindowBound).isPresent();
        }
    }

    private final boolean isJoin;
    private final List<Name> aliases = new ArrayList<>();
    private final Map<Name, Entry> byColumn = new LinkedHashMap<>();
    private final Map<Name, List<Entry>> byName = new HashMap<>();

    Scope(boolean isJoin) {
        this.isJoin = isJoin;
    }

    boolean isJoin() {
        return isJoin;
    }

    /** @return the columns of {@link Source#row} under the plan's names */
    List<Field> add(Query.Relation relation, Source source) {
        Name alias = relation.alias();
        if (aliases.contains(alias)) {
            throw new SqlException("Two sources are called " + alias + ". Give one an alias", relation.position());
        }
        aliases.add(alias);
        Function<Field, Field> renamed = field -> isJoin ? Field.of(alias + "." + field.name(), field.type()) : field;
        List<Field> declared = new ArrayList<>(source.fields());
        if (source.window().isPresent()) {
            declared.addAll(
                    source.fields(ColumnDefinition.Role.KEY).size(),
                    List.of(PseudoColumn.WINDOWSTART.field(), PseudoColumn.WINDOWEND.field()));
        }
        declared.forEach(field -> put(new Entry(alias, field.name(), renamed.apply(field), true)));
        source.row().subList(0, 3).forEach(field -> put(new Entry(alias, field.name(), renamed.apply(field), false)));
        return source.row().stream().map(renamed).toList();
    }

    private void put(Entry entry) {
        if (byColumn.put(entry.column.name(), entry) != null) {
            throw new SqlException("Two columns would be called " + entry.column.name() + ". Choose another alias");
        }
        byName.computeIfAbsent(entry.name, name -> new ArrayList<>()).add(entry);
    }

    /** A key of a join that no column holds. Its name is {@code ROWKEY}, with a number above those of the sources. */
    Field addKey(SqlType type) {
        int highest = byName.keySet().stream()
                .map(Name::text)
                .filter(name -> name.matches("ROWKEY(_\\d{1,9})?"))
                .mapToInt(name -> name.equals("ROWKEY") ? 0 : Integer.parseInt(name.substring("ROWKEY_".length())))
                .max()
                .orElse(-1);
        Field key = Field.of(highest < 0 ? "ROWKEY" : "ROWKEY_" + (highest + 1), type);
        put(new Entry(null, key.name(), key, true));
        return key;
    }

    /** A column that {@code WINDOW} makes. It hides those of the sources with its name. */
    void addWindowBound(Field field) {
        Entry entry = new Entry(isJoin ? null : aliases.get(0), field.name(), field, false);
        byColumn.put(field.name(), entry);
        byName.put(field.name(), new ArrayList<>(List.of(entry)));
    }

    /** A column that a step makes, and that no query can name. */
    Field generated(String stem, SqlType type) {
        String name = stem;
        while (byColumn.containsKey(Name.quoted(name))) {
            name = "_" + name;
        }
        return Field.of(name, type);
    }

    boolean has(String name) {
        return byName.containsKey(Name.quoted(name));
    }

    /** The entry, if a resolved expression is just a column. */
    Optional<Entry> entry(Expression resolved) {
        return resolved.as(Node.Column.class).map(column -> byColumn.get(column.name()));
    }

    /** The aliases of the sources whose columns a resolved expression reads. */
    Set<Name> aliases(Expression resolved) {
        return resolved.columns().stream().map(name -> byColumn.get(name).alias).collect(Collectors.toSet());
    }

    List<Entry> star(Query.AllColumns star) {
        star.source().ifPresent(alias -> requireAlias(alias, star.position()));
        return byColumn.values().stream()
                .filter(entry -> entry.inStar
                        && star.source().map(alias -> alias.equals(entry.alias)).orElse(true))
                .sorted(Comparator.comparing(entry -> entry.alias != null))
                .toList();
    }

    /** The name of a selected column: with its source's alias before it if it would be ambiguous, or comes from {@code *}. */
    Name outputName(Entry entry, boolean fromStar) {
        if (!isJoin
                || entry.alias == null
                || (!fromStar && byName.get(entry.name).size() == 1)) {
            return entry.name;
        }
        return new Name(entry.alias + "_" + entry.name, entry.alias.spelling() + "_" + entry.name.spelling());
    }

    /** Replaces each name by that of a column in the plan. */
    Expression resolve(Expression expression) {
        Expression resolved = expression.rewrite(part -> part.as(Node.Column.class)
                .map(column -> find(column, part).expression().at(part.position())));
        return withTimesAsNumbers(resolved);
    }

    /** {@code ROWTIME} and the bounds of windows are numbers, but compare with ISO text. */
    private Expression withTimesAsNumbers(Expression expression) {
        List<Expression> operands = new ArrayList<>();
        for (Expression operand : expression.operands()) {
            operands.add(withTimesAsNumbers(operand));
        }
        if (expression.node() instanceof Operator operator
                && (operator.isComparison() || operator == Operator.BETWEEN || operator == Operator.IN)
                && operands.stream().anyMatch(this::isTime)) {
            operands.replaceAll(Scope::millis);
        }
        return expression.with(operands);
    }

    private boolean isTime(Expression operand) {
        return entry(operand)
                .flatMap(entry -> PseudoColumn.named(entry.name))
                .filter(PseudoColumn::isTime)
                .isPresent();
    }

    private static Expression millis(Expression operand) {
        if (!(operand.node() instanceof Node.Literal literal && literal.value() instanceof String text)) {
            return operand;
        }
        try {
            return Literals.number(Long.toString(Times.parseTimestamp(text).toEpochMilli()), Limits.DEFAULT)
                    .at(operand.position());
        } catch (RowException malformed) {
            throw operand.mistake(malformed.getMessage());
        }
    }

    private Entry find(Node.Column column, Expression place) {
        column.source().ifPresent(alias -> requireAlias(alias, place.position()));
        Predicate<Entry> visible =
                entry -> column.source().map(alias -> alias.equals(entry.alias)).orElse(true);
        List<Entry> found = byName.getOrDefault(column.name(), List.of()).stream()
                .filter(visible)
                .toList();
        if (found.size() > 1) {
            throw place.mistake("Several sources have a column " + column.name() + ". Write "
                    + found.stream()
                            .map(entry -> entry.alias + "." + entry.name)
                            .collect(Collectors.joining(" or ")));
        }
        if (found.isEmpty()) {
            List<String> known = byColumn.values().stream()
                    .filter(visible)
                    .map(entry -> entry.name.text())
                    .toList();
            throw place.mistake("There is no column " + column.name() + " in "
                    + column.source()
                            .map(Name::text)
                            .orElse(aliases.stream().map(Name::text).collect(Collectors.joining(" or ")))
                    + "." + Spelling.hint(column.name().text(), known));
        }
        return found.get(0);
    }

    private void requireAlias(Name alias, Position position) {
        if (!aliases.contains(alias)) {
            throw new SqlException(
                    "FROM has no source called " + alias + "."
                            + (byName.containsKey(alias)
                                    ? " Use -> for the field of a struct"
                                    : Spelling.hint(
                                            alias.text(),
                                            aliases.stream().map(Name::text).toList())),
                    position);
        }
    }
}
