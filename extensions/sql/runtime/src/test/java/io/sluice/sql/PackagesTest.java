/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The directions inside the module. */
@AnalyzeClasses(packages = "io.sluice.sql", importOptions = ImportOption.DoNotIncludeTests.class)
class PackagesTest {
    @ArchTest
    static final ArchRule NO_CYCLES =
            slices().matching("io.sluice.sql.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule ONLY_WHAT_BUILDS_OR_RUNS_TOPOLOGIES_KNOWS_KAFKA_STREAMS = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.sluice.sql.topology", "io.sluice.sql.cases", "io.sluice.sql.run", "io.sluice.sql.state")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.kafka.streams..");

    @ArchTest
    static final ArchRule ONLY_THE_SYNTAX_KNOWS_ANTLR = noClasses()
            .that()
            .resideOutsideOfPackage("io.sluice.sql.syntax")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.antlr..");
}
