/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.aggregate.Aggregates;
import io.sluice.sql.cases.Case;
import io.sluice.sql.cases.CaseFile;
import io.sluice.sql.cases.CaseRun;
import io.sluice.sql.function.Documentation;
import io.sluice.sql.function.Functions;
import io.sluice.sql.syntax.Bindings;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.syntax.Syntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs the files in {@code cases/}, as {@code sluice sql test} does. */
class CasesTest {
    static List<Case> all() throws IOException {
        List<Case> cases = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/cases"))) {
            for (Path file : files.sorted().toList()) {
                cases.addAll(CaseFile.read(file));
            }
        }
        return cases;
    }

    @TestFactory
    Stream<DynamicTest> eachCasePasses() throws IOException {
        return all().stream()
                .map(given -> DynamicTest.dynamicTest(
                        given.name(),
                        () -> assertThat(CaseRun.failure(given))
                                .as(given.name())
                                .isEmpty()));
    }

    @Test
    void everyAggregateAndTableFunctionHasACase() throws IOException {
        List<String> called =
                all().stream().flatMap(CasesTest::comparedCalls).distinct().toList();

        assertThat(Stream.concat(Aggregates.all().stream(), Functions.all().stream())
                        .map(Documentation::name))
                .filteredOn(name -> !Functions.isScalar(name))
                .isNotEmpty()
                .isSubsetOf(called);
    }

    /** Finds the functions in the select lists of those queries whose records the case compares. */
    private static Stream<String> comparedCalls(Case given) {
        List<String> compared =
                given.outputs().stream().map(Case.Message::topic).toList();
        return given.statements().stream()
                .flatMap(script -> Script.split(script, Limits.DEFAULT).stream())
                .flatMap(CasesTest::persistentQuery)
                .filter(create -> compared.contains(create.target().name().text()))
                .flatMap(create -> create.query().items().stream())
                .flatMap(item -> item instanceof Query.Selected selected
                        ? selected.expression().parts().stream()
                        : Stream.empty())
                .flatMap(part -> part.as(Node.Call.class).stream())
                .map(Node.Call::function);
    }

    private static Stream<Statement.CreateAs> persistentQuery(Script.Piece piece) {
        try {
            return Syntax.statement(piece, Bindings.NONE, Limits.DEFAULT) instanceof Statement.CreateAs create
                    ? Stream.of(create)
                    : Stream.empty();
        } catch (SqlException needsVariableOrType) {
            return Stream.empty();
        }
    }
}
