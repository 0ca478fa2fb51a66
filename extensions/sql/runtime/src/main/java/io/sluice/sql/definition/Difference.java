/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.schemas.client.RegistryClientException;
import io.sluice.sql.SqlException;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Purpose;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Statement;
import java.util.Optional;
import java.util.function.Supplier;

/** Says in a clause what a {@code CREATE ... IF NOT EXISTS} would have defined differently, so that no change is skipped unnoticed. */
final class Difference {
    private Difference() {}

    static Optional<String> of(Statement.CreateSource statement, Source old, Context context) {
        Statement.Target target = statement.target();
        return attempted(() -> between(
                old,
                new SourceBuilder(context, target, With.ofSource(target.properties()))
                        .declared(statement.columns(), statement.readOnly())));
    }

    static Optional<String> of(
            Statement.CreateAs statement, Source old, Optional<PersistentQuery> query, Context context) {
        Context quiet = new Context(
                context.catalog(),
                context.settings(),
                context.topics(),
                context.formats(),
                context.limits(),
                warning -> {});
        Optional<Plan> stored = query.map(PersistentQuery::plan);
        return attempted(() -> {
            With with = With.ofSink(statement.target().properties());
            Plan plan = quiet.plan(
                    statement.query(),
                    stored.map(Plan::purposeOfReplacement).orElse(Purpose.PERSISTENT),
                    with.duration("IDLE_TIMEOUT"),
                    stored);
            boolean isSame = stored.filter(other ->
                            other.root().equals(plan.root()) && other.outputs().equals(plan.outputs()))
                    .isPresent();
            return isSame
                    ? between(old, new SourceBuilder(quiet, statement.target(), with).sink(plan, Optional.of(old)))
                    : Optional.of("this statement has another query, or gives it other types");
        });
    }

    /** The statement changes nothing, so it must not fail. */
    private static Optional<String> attempted(Supplier<Optional<String>> comparison) {
        try {
            return comparison.get();
        } catch (SqlException | RegistryClientException mistake) {
            return Optional.of("this statement could not define it: " + mistake.getMessage());
        }
    }

    private static Optional<String> between(Source old, Source next) {
        if (old.equals(next)) {
            return Optional.empty();
        } else if (!old.columns().equals(next.columns())) {
            return Optional.of("this statement has other columns");
        }
        return Optional.of(
                old.topic().equals(next.topic())
                        ? "this statement has other formats or properties"
                        : "this statement names another topic");
    }
}
