/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules for all classes of the distribution. */
@Tag("slow")
class ArchitectureIT {
    private static final String KNOWN = """
            ClassAliases setAccessible
            ClusterPort ArteryTransport
            ClusterPort RemoteActorRefProvider
            CommitCache AbstractStoreBuilder
            CommitCache CacheFlushListener
            CommitCache CachedStateStore
            CommitCache InternalProcessorContext
            CommitCache ProcessorNode
            CommitCache ProcessorRecordContext
            ConnectionStage UpgradeToOtherProtocolResponseHeader
            GuardedSinkTask setAccessible
            Http2Connections Http2
            Http2Connections Http2Ext
            Http2Connections TelemetrySpi
            MergedSources InternalFixedKeyRecordFactory
            PartitionedScan InternalFixedKeyRecordFactory
            ResponseEntries setAccessible
            SocketHandshake UpgradeToOtherProtocolResponseHeader
            TicklessScheduler SchedulerException
            VoterDowning RemoteActorRefProvider
            VoterDowning ThisActorSystemQuarantinedEvent
            """;

    /** Scala's private classes are public in bytecode, and not all have an annotation. */
    private static final Pattern AKKA = Pattern.compile(
            "akka\\.(.*\\.(impl|internal)\\.|remote\\.(Remote|artery\\.(?!tcp\\.SSL))|actor\\.SchedulerException|dispatch\\.Mailbox$)");

    /** The interfaces for headers have no other implementation, and the generated messages extend the hash collections. */
    private static final Pattern KAFKA = Pattern.compile(
            "org\\.apache\\.kafka\\.(?!common\\.header)(.*\\.[iI]nternal|common\\.requests\\.|common\\.utils\\.(?!(Bytes|Time|Utils|ImplicitLinkedHash.*)$))");

    private static final Pattern OTHER_HELPERS = Pattern.compile("org\\.apache\\.kafka\\.common\\.utils\\.Utils\\."
            + "(?!(delete|entriesWithPrefix|murmur2|newInstance|sleep|toArray|toPositive|wrapNullable)\\()");

    private static final Pattern CONNECT_RUNTIME =
            Pattern.compile("org\\.apache\\.kafka\\.connect\\.(runtime|util)\\.");

    private static JavaClasses shipped;

    @BeforeAll
    static void importTheDistribution() throws IOException {
        try (Stream<Path> files = Files.walk(Distribution.launcher().getParent().resolveSibling("lib"))) {
            shipped = new ClassFileImporter()
                    .importLocations(
                            files.filter(file -> file.getFileName().toString().matches("sluice.*\\.jar"))
                                    .map(file -> Location.of(file.toUri()))
                                    .toList());
        }
    }

    @AfterAll
    static void freeTheClasses() {
        shipped = null;
    }

    @Test
    void noPackagesFormACycle() {
        slices().matching("io.sluice.(**)").should().beFreeOfCycles().check(shipped);
    }

    @Test
    void everyActorIsInTheGuardiansTree() {
        noClasses().should().callMethodWhere(target(name("systemActorOf"))).check(shipped);
    }

    /** Any release of Akka or Kafka may change its internals. The architecture page gives the reason for each use. */
    @Test
    void onlyTheKnownClassesUseInternals() {
        Set<String> uses = new TreeSet<>();
        for (JavaClass user : shipped) {
            user.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(used -> isInternal(used, user))
                    .forEach(used -> uses.add(topLevelName(user) + " " + topLevelName(used)));
            user.getMethodCallsFromSelf().stream()
                    .filter(call -> call.getName().equals("setAccessible")
                            || OTHER_HELPERS
                                    .matcher(call.getTarget().getFullName())
                                    .lookingAt()
                            || call.getTarget().isAnnotatedWith("akka.annotation.InternalApi"))
                    .forEach(call -> uses.add(topLevelName(user) + " " + call.getName()));
        }

        assertThat(uses).containsExactlyInAnyOrderElementsOf(KNOWN.lines().toList());
    }

    private static boolean isInternal(JavaClass used, JavaClass user) {
        if (CONNECT_RUNTIME.matcher(used.getName()).lookingAt()) {
            return !user.getName().startsWith("io.sluice.connect.worker.");
        }
        return AKKA.matcher(used.getName()).lookingAt()
                || KAFKA.matcher(used.getName()).lookingAt()
                || used.isAnnotatedWith("akka.annotation.InternalApi");
    }

    private static String topLevelName(JavaClass type) {
        return type.getName().replaceAll(".*\\.|\\$.*", "");
    }
}
