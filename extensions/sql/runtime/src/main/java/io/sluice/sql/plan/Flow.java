/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Name;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A plan so far, and what is known about the key of its rows.
 *
 * @param keys one for each column of the key
 * @param partitioning empty if it is not certain which partition has a key
 */
record Flow(Step step, List<KeyColumn> keys, int partitions, Optional<Partitioning> partitioning) {
    /**
     * @param names the expressions by which a query may select the key
     * @param equal those of them that equal the key in every row. The others are null where an outer join has no match
     */
    record KeyColumn(List<Expression> names, List<Expression> equal) {
        static KeyColumn of(Expression expression) {
            return new KeyColumn(List.of(expression), List.of(expression));
        }
    }

    Shape shape() {
        return step.shape();
    }

    Flow then(Step next) {
        return new Flow(next, keys, partitions, partitioning);
    }

    boolean hasKey(List<Expression> expressions) {
        return matches(expressions, KeyColumn::equal);
    }

    boolean matches(List<Expression> expressions, Function<KeyColumn, List<Expression>> candidates) {
        return expressions.size() == keys.size()
                && IntStream.range(0, keys.size())
                        .allMatch(i -> candidates.apply(keys.get(i)).contains(expressions.get(i)));
    }

    Flow rekey(List<Expression> expressions, List<SqlType> types) {
        // only rows that come straight from a topic can be null
        List<Name> old = step instanceof Step.Scan
                ? keys.stream()
                        .flatMap(key -> key.names().get(0).columns().stream())
                        .toList()
                : List.of();
        Shape shape = new Shape(shape().columns(), types, types.isEmpty() ? Optional.empty() : shape().window(), false);
        return new Flow(
                new Step.Rekey(step, expressions, old, shape),
                expressions.stream().map(KeyColumn::of).toList(),
                partitions,
                Optional.empty());
    }

    Flow partitionedAs(Partitioning wanted, String name) {
        return partitioning.equals(Optional.of(wanted))
                ? this
                : new Flow(new Step.Repartition(name, step, wanted), keys, wanted.count(), Optional.of(wanted));
    }
}
