/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.sluice.node.assembly.NodeStart;
import java.util.Arrays;

// THINK HARD ABOUT THE LAYERING OF THE PROJECT BEFORE CHANGING THIS FILE
@AnalyzeClasses(
        packages = {"io.sluice.settings", "io.sluice.security", "io.sluice.cluster", "io.sluice.node"},
        importOptions = ImportOption.DoNotIncludeTests.class)
class NodeArchitectureTest {
    @ArchTest
    static final ArchRule ONLY_SHARDING_KNOWS_SHARDING = noClasses()
            .that()
            .resideOutsideOfPackage("io.sluice.cluster.sharding..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("akka.cluster.sharding..");

    @ArchTest
    static final ArchRule PRODUCERS_DO_NOT_KNOW_THE_WHOLE_NODE = noClasses()
            .that()
            .resideInAPackage("io.sluice.node.produce..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(Node.class);

    @ArchTest
    static final ArchRule A_NODE_DOES_NOT_KNOW_WHAT_STARTS_IT = noClasses()
            .that()
            .areAssignableTo(Node.class)
            .should()
            .dependOnClassesThat()
            .areAssignableTo(NodeStart.class);

    @ArchTest
    static final ArchRule CONFIGURATION_IS_PURE = noClasses()
            .that()
            .resideInAPackage("io.sluice.cluster.config..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("akka..", "io.sluice.cluster.sharding..", "io.sluice.cluster.controller..");

    @ArchTest
    static final ArchRule METADATA_KNOWS_NO_CONFIGURATION_AND_NO_CONTROLLER = noClasses()
            .that()
            .resideInAPackage("io.sluice.cluster.metadata..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.sluice.cluster.config..",
                    "io.sluice.cluster.controller..",
                    "io.sluice.cluster.sharding..",
                    "akka.cluster..");

    @ArchTest
    static final ArchRule THE_CONTROLLERS_CORE_IS_PURE = noClasses()
            .that()
            .haveSimpleNameStartingWith("ControllerCore")
            .or()
            .haveSimpleNameStartingWith("Topic")
            .or()
            .haveSimpleNameStartingWith("Placement")
            .or()
            .haveSimpleNameStartingWith("ConfigAlteration")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("akka..");

    @ArchTest
    static final ArchRule NO_PROTOCOL =
            noClasses().should().dependOnClassesThat().resideInAPackage("org.apache.kafka..");

    @ArchTest
    static final ArchRule THE_NODE_RUNS_WITHOUT_NETTY = noClasses()
            .that()
            .resideOutsideOfPackage("io.sluice.node.net..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.netty..", "io.sluice.node.net..");

    @ArchTest
    static final ArchRule SECRETS_ARE_COMPARED_IN_CONSTANT_TIME = noClasses()
            .that()
            .resideInAPackage("io.sluice.security..")
            .should()
            .callMethod(Arrays.class, "equals", byte[].class, byte[].class);

    @ArchTest
    static final ArchRule NO_SLEEP = noClasses().should().callMethod(Thread.class, "sleep", long.class);

    @ArchTest
    static final ArchRule TIME_IS_INJECTED = noClasses().should().callMethod(System.class, "currentTimeMillis");
}
