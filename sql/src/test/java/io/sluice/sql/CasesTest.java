/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.aggregate.Aggregates;
import io.sluice.sql.cases.Case;
import io.sluice.sql.cases.CaseFile;
import io.sluice.sql.cases.CaseRun;
import io.sluice.sql.function.Documentation;
import io.sluice.sql.function.Functions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
                .map(given -> DynamicTest.dynamicTest(given.name(), () -> assertThat(CaseRun.failure(given))
                        .as(given.name())
                        .isEmpty()));
    }

    @Test
    void everyAggregateAndTableFunctionHasACase() throws IOException {
        String statements =
                all().stream().flatMap(given -> given.statements().stream()).collect(Collectors.joining("\n"));

        assertThat(Stream.concat(Aggregates.all().stream(), Functions.all().stream())
                        .map(Documentation::name))
                .filteredOn(name -> !Functions.isScalar(name))
                .allMatch(name -> Pattern.compile("\\b" + name + "\\(")
                        .matcher(statements)
                        .find());
    }
}
