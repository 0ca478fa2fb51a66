/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.testing.Checkout;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.JavaDocLikeClassFilter;
import japicmp.filter.JavadocLikeBehaviorFilter;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs that were written for the Java API of the previous version still compile and run. */
@Tag("slow")
class JavaApiIT {
    private static List<Path> before;
    private static List<Path> now;

    @BeforeAll
    static void findTheJars() throws IOException {
        before = jars(EarlierVersion.launcher(EarlierVersion.PREVIOUS));
        now = jars(SluiceProcess.launcher());
    }

    @Test
    void theApiIsCompatible() throws Exception {
        Set<String> api = ApiTypes.in(before);

        List<JApiClass> compared = compare(api);

        assertThat(compared).extracting(JApiClass::getFullyQualifiedName).containsAll(api);
        assertThat(incompatible(compared))
                .withFailMessage(
                        () -> new StdoutOutputGenerator(Options.newDefault(), incompatible(compared)).generate())
                .isEmpty();
    }

    @Test
    void theComparisonFindsAnInternalClassThatHasMoved() {
        assertThat(incompatible(compare(Set.of("io.sluice.http.record.RecordProducer"))))
                .isNotEmpty();
    }

    @Test
    void contributingNamesEveryTypeOutsideTheTwoPackages() throws Exception {
        String page = Files.readString(Checkout.file("CONTRIBUTING.md"));

        assertThat(ApiTypes.in(now))
                .filteredOn(type -> !ApiTypes.isInApiPackage(type) && !type.contains("$"))
                .isNotEmpty()
                .allSatisfy(type -> assertThat(page.contains("`" + type.substring(type.lastIndexOf('.') + 1) + "`"))
                        .as(type)
                        .isTrue());
    }

    private static List<JApiClass> compare(Set<String> types) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(before.stream().map(Path::toString).toList());
        options.setNewClassPath(now.stream().map(Path::toString).toList());
        types.forEach(type -> options.getFilters().getIncludes().add(new JavaDocLikeClassFilter(type)));
        // This method is documented as internal.
        options.getFilters()
                .getExcludes()
                .add(new JavadocLikeBehaviorFilter("io.sluice.deploy.testing.SluiceBroker#broker()"));
        List<JApiClass> compared = new JarArchiveComparator(options).compare(own(before), own(now));
        // Removes the members that are neither public nor protected.
        new OutputFilter(Options.newDefault()).filter(compared);
        return compared;
    }

    private static List<JApiClass> incompatible(List<JApiClass> compared) {
        return new ArrayList<>(compared.stream()
                .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
                .toList());
    }

    private static List<JApiCmpArchive> own(List<Path> jars) {
        return jars.stream()
                .filter(ApiTypes::isOwn)
                .map(jar -> new JApiCmpArchive(jar.toFile(), "0"))
                .toList();
    }

    private static List<Path> jars(Path launcher) throws IOException {
        try (Stream<Path> files = Files.list(launcher.getParent().resolveSibling("lib"))) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
    }
}
